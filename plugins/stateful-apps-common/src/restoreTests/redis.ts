import { DATABASE_FUNCTIONS, readScript, scriptCommand } from './script';
import { TestEngine } from './TestEngine';

const SCRIPT = `
damage='Wrong RDB checksum|RDB CRC error|Short read|Unexpected EOF|Wrong signature|Internal error in RDB'
damage="$damage|Bad file format|Unexpected end of file|Invalid AOF manifest|empty AOF manifest|append log file .* doesn't exist|AOF file .*No such file"
harmless="no matching module|Unknown command|Can't handle RDB format"
PATH=$PATH:/opt/bitnami/redis/bin:/opt/bitnami/valkey/bin
program valkey-server redis-server; server=$found
program valkey-cli redis-cli; client=$found

# saved FILE...: sets mark to the newest one. Files named temp-* are unfinished.
saved() {
  mark=
  for file; do
    case \${file##*/} in temp-*) continue ;; esac
    [ -f "$file" ] || continue
    [ -n "$mark" ] && [ ! "$file" -nt "$mark" ] || mark=$file
  done
  [ -n "$mark" ]
}
has_parts() { saved "$1"/*/*.manifest "$1"/*/*.incr.aof "$1"/*/*.base.rdb "$1"/*/*.base.aof; }
holds_data() { has_parts "$1" || saved "$1"/*.aof "$1"/*.rdb; }
locate "$@"
for it in */; do
  [ "$it" = lost+found/ ] || [ ! -d "$it" ] || [ -r "$it" ] || stop NoAccess "Cannot read $it."
done

# The server starts empty if it is told of an AOF that is not there.
if has_parts .; then
  parts=\${mark%/*}
  saved "$parts"/*.manifest || stop NoFiles "The manifest in $parts is missing."
  manifest=$mark name=\${mark##*/}
  require "$manifest"
  for base in $(sed -n 's/^file \\([^ "]*\\.rdb\\) .*type b.*/\\1/p' "$manifest"); do
    require "$parts/$base"
  done
  mark=$manifest
  set -- --appendonly yes --appenddirname "\${parts#./}" --appendfilename "\${name%.manifest}"
elif saved *.aof; then
  set -- --appendonly yes --appendfilename "$mark"
else
  saved *.rdb
  set -- --dbfilename "$mark"
fi
become "$mark"

# The entry points of these images load their modules.
for module in /usr/local/lib/redis/modules/*.so /opt/bitnami/redis/lib/redis/modules/*.so /usr/lib/valkey/*.so; do
  [ ! -f "$module" ] || set -- "$@" --loadmodule "$module"
done

ask() { "$client" -s "$scratch/s" "$@"; }
is_loaded() { ask info persistence | grep -q '^loading:0'; }
serve is_loaded "$server" --port 0 --unixsocket "$scratch/s" --save '' --dir "$dir" \\
  --databases 1024 --auto-aof-rewrite-percentage 0 "$@" || refused $?

ask info keyspace >"$out" 2>>"$log" && grep -q '^# Keyspace' "$out" || client_failed 1
keys=0
for count in $(sed -n 's/^db[0-9]*:keys=\\([0-9]*\\),.*/\\1/p' "$out"); do keys=$((keys + count)); done
finish Passed "keys=$keys open=$opened"
`;

/** Redis and Valkey check their files while they load them. */
export const REDIS: TestEngine = {
  name: 'Redis',
  apps: /^(redis|valkey)$/i,
  memoryMiB: 128,
  isInMemory: true,
  limit:
    'An emptied, cut or changed AOF increment can pass, and an RDB file can be older than the snapshot.',
  command: paths => scriptCommand(paths, DATABASE_FUNCTIONS, SCRIPT),
  read: end => readScript(end, 'keys'),
};
