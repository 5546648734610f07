import { READ_TABLES } from './postgresqlTables';
import { DATABASE_FUNCTIONS, readScript, scriptCommand } from './script';
import { TestEngine } from './TestEngine';

const SCRIPT = `
damage='^XX00[12] (ERROR|FATAL|PANIC)|(ERROR|FATAL|PANIC): +(could not (open|read|stat) file "(base|global|pg_tblspc)/|could not read block'
damage="$damage|could not access status of transaction|could not locate a valid checkpoint|incorrect checksum in control file"
damage="$damage|missing chunk|unexpected chunk|invalid page|compressed .*corrupt|relation mapping file|invalid memory alloc request size [0-9]{11}"
damage="$damage|WAL contains references to invalid pages|.* is not a valid data directory|database files are incompatible.*corrupt)"
harmless='could not (load library|access file)'

holds_data() { [ -d "$1/global" -o -d "$1/base" -o -d "$1/pg_wal" ] && any "$1/global/pg_control" "$1/PG_VERSION"; }
locate "$@"
require ./PG_VERSION
require ./global/pg_control
read -r version <PG_VERSION || [ -n "$version" ] || stop NoAccess 'Cannot read PG_VERSION.'
program "/usr/lib/postgresql/$version/bin/postgres" "/usr/pgsql-$version/bin/postgres" \\
  "/usr/libexec/postgresql$version/postgres" postgres /opt/bitnami/postgresql/bin/postgres
server=$found

# These files would start a standby, or bring the app's settings back.
rm -rf postmaster.pid ./*.signal recovery.conf postgresql.auto.conf pg_replslot/* 2>>"$log" || refused 1
# Its time tells which files the recovery has written.
touch postgresql.auto.conf 2>>"$log" || refused 1

# PostgreSQL refuses root, a directory of another user, and the mode that fsGroup sets.
if [ "$(id -u)" = 0 ]; then
  [ "$(stat -c %u .)" != 0 ] || chown -R "$(stat -c %u PG_VERSION | sed 's/^0$/65534/')" . 2>>"$log"
  become .
  [ "$($as id -u)" != 0 ] || stop NoAccess 'PostgreSQL cannot run as root, and the pod cannot become another user.'
elif [ ! -O . ]; then
  mkdir .own 2>>"$log" || refused 1
  for it in *; do [ "$it" = lost+found ] || mv "$it" .own/ 2>>"$log" || refused 1; done
  cd .own && dir=$dir/.own
fi
$as chmod 700 "$dir" 2>>"$log" || refused 1
for it in pg_wal pg_xlog pg_tblspc/*; do
  [ -e "$it" ] || [ ! -L "$it" ] || stop NotOpened "$it is not on these volumes."
done

# Single-user mode looks up its user's name. Images that allow any UID offer one of these two ways.
if ! $as id -un >/dev/null 2>&1; then
  entry="restore-test:x:$($as id -u):$($as id -g)::$scratch:/bin/false"
  if any /usr/lib/libnss_wrapper.so /usr/lib*/libnss_wrapper.so /usr/lib/*/libnss_wrapper.so /opt/bitnami/common/lib/libnss_wrapper.so; then
    echo "$entry" >"$scratch/passwd"
    as="$as env LD_PRELOAD=$mark"
    export NSS_WRAPPER_PASSWD="$scratch/passwd" NSS_WRAPPER_GROUP=/etc/group
  elif [ -z "$as" ] && [ -w /etc/passwd ]; then
    echo "$entry" >>/etc/passwd
  else
    stop NoAccess "The image has no name for the pod's user."
  fi
fi

cat >"$scratch/conf" <<'CONF'
fsync = off
huge_pages = off
shared_buffers = 32MB
max_prepared_transactions = 1000
max_replication_slots = 100
enable_bitmapscan = off
search_path = 'pg_catalog'
log_line_prefix = '%e '
log_min_error_statement = panic
CONF
[ "\${version%.*}" -lt 11 ] 2>/dev/null || echo 'jit = off' >>"$scratch/conf"

# Single-user mode needs no role or socket, and starts no archiver or worker.
single() {
  $as "$server" --single -j -D "$dir" -c config_file="$scratch/conf" -- "$1" >/dev/null 2>"$log" || refused $?
  # It exits with 0 after an SQL error.
  ! logged '^..... ERROR: ' || refused 1
}

single template0 <<'SQL'
DO $do$ DECLARE name text; BEGIN
  FOR name IN SELECT datname FROM pg_database WHERE datname <> 'template0' AND datconnlimit <> -2 LOOP
    RAISE LOG 'listed %', name;
  END LOOP;
END $do$
SQL
is_open
sed -n 's/^00000 LOG:  listed //p' "$log" >"$out"
[ -s "$out" ] || refused 1

tables=0 rows=0
while IFS= read -r database; do
  echo "Reading the database $database"
  single "$database" <"$scratch/sql"
  set -- $(sed -n 's/^00000 LOG:  counted //p' "$log")
  [ $# = 2 ] || refused 1
  tables=$((tables + $1)) rows=$((rows + $2))
done <"$out"
finish Passed "tables=$tables rows=$rows open=$opened"
`;

/** PostgreSQL, also under Patroni. */
export const POSTGRESQL: TestEngine = {
  name: 'PostgreSQL',
  apps: /^(postgresql|patroni)$/i,
  memoryMiB: 256,
  limit:
    'Lost WAL can pass, and so can changed bytes without data checksums, and a cut table without an index or statistics.',
  command: paths =>
    scriptCommand(paths, DATABASE_FUNCTIONS, READ_TABLES, SCRIPT),
  read: end => readScript(end, 'tables', 'rows'),
};
