/** A command and its arguments. */
export type Argv = readonly string[];

/** Scripts are constants. Outside values are passed only as arguments. */
export const sh = (script: string, ...values: string[]): Argv => [
  ...['sh', '-euc', script, 'sh'],
  ...values,
];

/** Prints Consul's process IDs. Some images, such as Red Hat's UBI, have no `pidof`. */
export const FIND_CONSUL =
  'pidof consul 2>/dev/null || grep -lx consul /proc/[0-9]*/comm 2>/dev/null | cut -d/ -f3';

/**
 * With a configured `node_id`, Consul neither writes nor reads this file. The copy needs it.
 * A missing file must fail before any output, or it looks like a broken connection.
 */
const SAVE_DATA = `if [ -n "$2" ] && [ ! -e "$1/node-id" ]; then
  printf %s "$2" > "$1/node-id.new"
  mv "$1/node-id.new" "$1/node-id"
fi
cat "$1/node-id" > /dev/null
tar -C "$1" -czf - raft node-id`;

/** In Consul's order of precedence. $1 is the configured `license_path`. */
const SAVE_LICENSE = `file="\${CONSUL_LICENSE_PATH:-$1}"
if [ -n "\${CONSUL_LICENSE:-}" ]; then printf %s "$CONSUL_LICENSE"
elif [ -n "$file" ]; then cat "$file"
fi`;

const CHECK_TEMP = `file=$(mktemp)
rm "$file"
df -Pk "\${TMPDIR:-/tmp}" | tail -n 1`;

const CHECK_CLI = `cat > /dev/null
consul members > /dev/null`;

const READ_ARGUMENTS = `for pid in $(${FIND_CONSUL}); do cat "/proc/$pid/cmdline"; done`;

const READ_CONFIG = `for path in "$@"; do
  if [ -d "$path" ]; then
    ls "$path" > /dev/null
    for file in "$path"/*; do
      case "$file" in *.json | *.hcl) cat "$file"; echo ;; esac
    done
  else
    cat "$path"
    echo
  fi
done`;

/**
 * An address that the container sets itself wins. The certificate is not
 * verified: the connection stays on loopback, and no token of ours uses it.
 */
const AT_ADDRESS = `if [ -z "\${CONSUL_HTTP_ADDR:-}" ]; then
  export CONSUL_HTTP_ADDR="$0" CONSUL_HTTP_SSL_VERIFY=false
fi
"$@"`;

/**
 * Deletes the file before streaming it, because the script may not survive to
 * delete it afterwards.
 */
const saveSnapshot = (save: string) => `file=$(mktemp)
if ! ${save} "$file" >&2; then
  rm -f "$file"
  exit 1
fi
{ rm "$file"; cat; } < "$file"`;

const LOAD_SNAPSHOT = `file=$(mktemp)
code=0
{ cat > "$file" && consul snapshot restore "$file"; } || code=$?
rm -f "$file"
exit "$code"`;

/**
 * Moves `raft` into place last, so an interruption leaves no partial data that
 * a server would start with.
 */
const LOAD_DATA = `cd "$1"
if [ -e raft ]; then
  echo "Raft data already exists in $1." >&2
  exit 1
fi
rm -rf loading
mkdir loading
tar -C loading -xzf -
mv loading/node-id node-id
mv loading/raft raft
rm -rf loading`;

/**
 * The scripts that inspect, save and load a server. They need only a shell,
 * busybox tools and Consul. The `consul` CLI finds the API as it would for an
 * operator.
 */
export const serverCommands = {
  /** Points the `consul` CLI in a command at the server's API, unless that is at the default address. */
  atAddress(
    argv: Argv,
    { scheme, port }: { scheme: 'http' | 'https'; port: number },
  ): Argv {
    if (scheme === 'http' && port === 8500) return argv;
    return ['sh', '-euc', AT_ADDRESS, `${scheme}://127.0.0.1:${port}`, ...argv];
  },

  /** Fails unless the temp directory is writable; prints its `df` line. */
  checkTemp: (): Argv => sh(CHECK_TEMP),

  /** Fails unless the CLI reaches its agent. */
  checkCli: (): Argv => sh(CHECK_CLI),

  /** Prints the arguments of Consul's processes, each followed by a NUL. */
  readArguments: (): Argv => sh(READ_ARGUMENTS),

  /** Prints these config files and directories. */
  readConfig: (paths: readonly string[]): Argv => sh(READ_CONFIG, ...paths),

  /** These write the content to stdout, and everything else to stderr. */
  save: {
    data: (dataPath: string, nodeId = ''): Argv =>
      sh(SAVE_DATA, dataPath, nodeId),
    license: (configuredPath = ''): Argv => sh(SAVE_LICENSE, configuredPath),
    snapshot: (): Argv => sh(saveSnapshot('consul snapshot save')),
    'stale-snapshot': (): Argv =>
      sh(saveSnapshot('consul snapshot save -stale')),
  },

  /** These read the content from stdin, and fail if it is truncated. */
  load: {
    data: (dataPath: string): Argv => sh(LOAD_DATA, dataPath),
    license: (dataPath: string): Argv =>
      // As the only command, `cat` would close the exec's output and lose input.
      sh('cat > "$1/consul.hclic" && test -s "$1/consul.hclic"', dataPath),
    snapshot: (): Argv => sh(LOAD_SNAPSHOT),
  },
};
