import { RestoreTestCode, RestoreTestCounts } from '../model';
import { TestEnd, TestFinding, TestPaths } from './TestEngine';

// The scripts are plain strings, so that a bundler can drop them. They are POSIX sh.
// Kubernetes rewrites `$$` and `$(NAME)` in a command, so no script contains either.

/**
 * The functions that all scripts share. A script sets `damage`, and may set
 * `harmless`, to a pattern for its log. `harmless` explains what looks like damage.
 */
const PRELUDE = `result=$1 scratch=$2
shift 2
export LC_ALL=C HOME="$scratch" TMPDIR="$scratch"
log=$scratch/log out=$scratch/out as= pid= opened= harmless='^$.'

# finish CODE [COUNTS]: the final dot shows that the message is complete.
finish() {
  [ -z "$pid" ] || kill -9 "$pid" 2>/dev/null
  # Engines dump a damaged page as hex, which is user data.
  [ "$1" = Passed ] || [ ! -s "$log" ] ||
    grep -aEv '[0-9a-fA-F]{32}|([0-9a-fA-F]{2} ){12}|; (hex|asc) |^ *$' "$log" |
    cut -c 1-400 | sed -n '1,150p'
  echo "$*"
  echo "$*." >"$result"
  [ "$1" = Passed ]
  exit
}
stop() { echo "$2"; finish "$1"; }
logged() { grep -aEq "$1" "$log"; }

# refused STATUS: gives the reason why a program failed.
refused() {
  [ "$1" != 137 ] || finish OutOfMemory
  [ "$1" != 126 ] && [ "$1" != 127 ] || finish NoProgram
  logged 'Permission denied|Read-only file system' && finish NoAccess
  logged "No space left|quota exceeded|Too many open files|$harmless" && finish NotOpened
  logged "Input/output error|Structure needs cleaning|$damage" && finish Damaged
  logged '[Oo]ut [Oo]f [Mm]emory|Cannot allocate memory' && finish OutOfMemory
  finish NotOpened
}

# program NAME...: sets found to the first that the image has.
program() {
  for name; do found=$(command -v "$name") && return; done
  stop NoProgram "The image has none of these programs: $*"
}

for name in cat cut date grep sed touch; do program "$name"; done
started=$(date +%s)
touch "$log" || stop NoAccess "Cannot write to $scratch."
is_open() { [ -n "$opened" ] || opened=$(($(date +%s) - started)); }
`;

/** The functions of the scripts that start a database. */
export const DATABASE_FUNCTIONS = `
for name in id mkdir sleep stat tr; do program "$name"; done

# locate PATH...: enters the directory for which the script's holds_data sets mark.
# The first path wins, then the least depth, and then the newest mark.
locate() {
  dir= denied=
  for root; do
    for depth in . '*' '*/*' '*/*/*' '*/*/*/*'; do
      for it in "$root"/$depth/; do
        it=\${it%/} it=\${it%/.}
        case $it in */lost+found | */lost+found/*) continue ;; esac
        [ -d "$it" ] || continue
        [ -r "$it" ] && [ -x "$it" ] || { denied=$it; continue; }
        holds_data "$it" || continue
        [ -n "$dir" ] && [ ! "$mark" -nt "$newest" ] || dir=$it newest=$mark
      done
      [ -z "$dir" ] || { cd "$dir" && echo "Reading $dir" && return; }
    done
    # What another path holds may be an old copy of what cannot be read here.
    [ -z "$denied" ] || stop NoAccess "Cannot read $denied."
  done
  any "$@" || stop NotOpened "Nothing is mounted at: $*"
  stop NoFiles "The engine's files are not in: $*"
}

# any FILE...: sets mark to the first that exists.
any() {
  for mark; do [ -e "$mark" ] && return; done
  return 1
}

# require FILE...: one of them must exist, and hold something.
require() {
  for it; do
    [ ! -s "$it" ] || return 0
    above=\${it%/*}
    [ ! -d "$above" ] || { [ -r "$above" ] && [ -x "$above" ]; } || stop NoAccess "Cannot read $above."
    [ -e "$above" ] || [ ! -L "$above" ] || stop NotOpened "$above is not on these volumes."
  done
  any "$@" && stop Damaged "$mark is empty."
  stop NoFiles "$1 is missing."
}

# become FILE: sets as, which lets root run a program as the file's owner.
become() {
  [ "$(id -u)" = 0 ] || return 0
  user=$(stat -c %u "$1") group=$(stat -c %g "$1")
  for as in "gosu $user:$group" "su-exec $user:$group" \\
    "setpriv --reuid=$user --regid=$group --clear-groups" \\
    "chroot --userspec=$user:$group --skip-chdir /" "nsenter -S $user -G $group" ''; do
    [ "$($as id -u 2>/dev/null)" != "$user" ] || break
  done
}

# serve READY COMMAND...: starts a server. Returns its status if it exits before it is ready.
serve() {
  ready=$1
  shift
  : >"$log"
  $as "$@" >>"$log" 2>&1 </dev/null &
  pid=$!
  until $ready >/dev/null 2>&1; do
    kill -0 "$pid" 2>/dev/null || { reap; return; }
    sleep 0.2 2>/dev/null || sleep 1
  done
  is_open
}
reap() {
  wait "$pid"
  status=$? pid=
  return $((status ? status : 1))
}

# client_failed STATUS: if the server died, its status is the reason.
client_failed() {
  sleep 1
  kill -0 "$pid" 2>/dev/null && refused "$1"
  reap
  refused $?
}
`;

/** The command that runs an engine's script. Only its arguments depend on the app. */
export function scriptCommand(paths: TestPaths, ...parts: string[]): string[] {
  const { result, scratch, data } = paths;
  return ['sh', '-c', PRELUDE + parts.join(''), 'sh', result, scratch, ...data];
}

const FAILED: readonly RestoreTestCode[] = ['Damaged', 'NoFiles'];
const NOT_TESTED: readonly RestoreTestCode[] = [
  'NoProgram',
  'OutOfMemory',
  'NoAccess',
  'NotOpened',
];

/** What Kubernetes itself knows about a container that could not do its work. */
export function readKill(end: TestEnd): TestFinding | undefined {
  if (end.reason === 'OOMKilled') {
    return { state: 'not-tested', code: 'OutOfMemory' };
  }
  // A runtime also reports other faults as StartError, such as a failed mount.
  const isMissing = /^(StartError|ContainerCannotRun)$/.test(end.reason ?? '')
    ? /executable file.* not found|exec: .*no such file/.test(end.message ?? '')
    : end.exitCode === 127;
  return isMissing ? { state: 'not-tested', code: 'NoProgram' } : undefined;
}

/** Reads a script's termination message. A pass must have exactly these counts. */
export function readScript(
  end: TestEnd,
  ...names: (keyof RestoreTestCounts)[]
): TestFinding {
  const kill = readKill(end);
  if (kill) return kill;
  const message = end.message?.trim() ?? '';
  const figures = names.map(name => ` ${name}=(\\d+)`).join('');
  const pass = new RegExp(`^Passed${figures}(?: open=(\\d+))?\\.$`).exec(
    message,
  );
  if (pass && end.exitCode === 0) {
    const open = pass[names.length + 1];
    return {
      state: 'passed',
      counts: Object.fromEntries(
        names.map((name, index) => [name, Number(pass[index + 1])]),
      ),
      ...(open && { openSeconds: Number(open) }),
    };
  }
  const among = (codes: readonly RestoreTestCode[]) =>
    codes.find(code => message === `${code}.`);
  const failed = among(FAILED);
  return failed
    ? { state: 'failed', code: failed }
    : { state: 'not-tested', code: among(NOT_TESTED) ?? 'NoResult' };
}
