import { readScript, scriptCommand } from './script';
import { TestEngine } from './TestEngine';

const SCRIPT = `
damage='Bad message'
for name in find stat; do program "$name"; done

# A path inside another one would be counted twice.
is_inside() {
  inner=$1
  shift
  for outer; do
    case $inner in "\${outer%/}"/?*) return 0 ;; esac
  done
  return 1
}
each_file() { find -H "$root" -name lost+found -prune -o -type f -exec "$@" {} + 2>>"$log"; }

files=0 bytes=0 seen=
for root; do
  is_inside "$root" "$@" && continue
  case $seen in *"<\${root%/}>"*) continue ;; esac
  seen="$seen<\${root%/}>"
  each_file cat >/dev/null || refused $?
  each_file sh -c 'echo $#' sh >"$out" || refused 1
  while read -r count; do files=$((files + count)); done <"$out"
  # BusyBox's wc counts only up to 4 GiB.
  each_file sh -c 'sum=0; for size in $(stat -c %s "$@"); do sum=$((sum + size)); done; echo $sum' sh >"$out" || refused 1
  while read -r sum; do bytes=$((bytes + sum)); done <"$out"
done
finish Passed "files=$files bytes=$bytes"
`;

/** The fallback, which reads every byte and opens no database. */
export const FILES: TestEngine = {
  name: 'Files',
  apps: /(?!)/,
  memoryMiB: 64,
  limit:
    'No database opened the files, so missing, emptied, cut or changed files can pass.',
  command: paths => scriptCommand(paths, SCRIPT),
  read: end => readScript(end, 'files', 'bytes'),
};
