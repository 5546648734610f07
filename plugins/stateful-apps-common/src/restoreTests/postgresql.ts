import { DATABASE_FUNCTIONS, readScript, scriptCommand } from './script';
import { TestEngine } from './TestEngine';

/**
 * Reads each table of one database. A scan alone passes a file that was cut, so
 * this also looks for anything that still knows of the lost pages.
 */
const READ_TABLES = `DO $do$
DECLARE
  t record; found_rows bigint; indexed bigint; pages bigint; leaf bigint; is_known boolean;
  tables bigint := 0; total bigint := 0;
BEGIN
  FOR t IN
    SELECT c.oid::regclass AS name, c.relpages, c.relkind,
      c.relkind <> 't' AND n.nspname NOT IN ('pg_catalog', 'information_schema') AND NOT EXISTS (
        SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e'
      ) AS is_counted,
      c.relpersistence = 'p' AND current_setting('block_size') = '8192' AND coalesce(
        (SELECT amname = 'heap' FROM pg_am WHERE oid = c.relam), true) AS is_logged_heap,
      EXISTS (
        SELECT FROM pg_index i JOIN pg_class x ON x.oid = i.indexrelid JOIN pg_am a ON a.oid = x.relam
        WHERE i.indrelid = c.oid AND i.indisvalid AND i.indpred IS NULL AND a.amname = 'btree'
      ) AS has_index
    FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE c.relkind IN ('r', 'm') AND c.relispopulated AND c.relpersistence <> 't'
  LOOP
    BEGIN
      -- Comparing a row with itself fetches and decompresses its TOAST data, for any type.
      EXECUTE format('SELECT count(record_image_eq(r.*, r.*)) FROM ONLY %s r', t.name) INTO found_rows;
      pages := pg_relation_size(t.name) / 8192;
      IF NOT t.is_logged_heap THEN
        NULL;
      ELSIF pg_relation_size(t.name) % 1024 <> 0 THEN
        RAISE data_corrupted USING MESSAGE = format('The file of %s ends within a page.', t.name);
      ELSIF t.has_index THEN
        SET LOCAL enable_seqscan = off;
        EXECUTE format('SELECT count(*) FROM ONLY %s', t.name) INTO indexed;
        IF indexed <> found_rows THEN
          RAISE data_corrupted USING MESSAGE = format('%s has %s rows, and its index has %s.', t.name, found_rows, indexed);
        END IF;
      ELSE
        -- The free space map may know a partly filled page after the end, and the visibility map a visible one.
        leaf := pages / 4069;
        is_known := encode(pg_read_binary_file(pg_relation_filepath(t.name) || '_fsm',
            (leaf + leaf / 4069 + 2) * 8192 + 4123 + pages % 4069, 4069 - pages % 4069, true), 'hex') !~ '^(00|f.)*$'
          OR encode(pg_read_binary_file(pg_relation_filepath(t.name) || '_vm',
            pages / 32672 * 8192 + 24 + (pages % 32672 + 3) / 4, 8168 - (pages % 32672 + 3) / 4, true), 'hex') !~ '^0*$';
        -- VACUUM shortens a file before it lowers relpages, and leaves a visibility map.
        IF is_known OR pages < t.relpages AND pg_relation_size(t.name, 'vm') = 0 THEN
          RAISE data_corrupted USING MESSAGE = format('The file of %s was cut to %s pages.', t.name, pages);
        ELSIF pages < t.relpages THEN
          RAISE '% is shorter than its statistics say. Run ANALYZE on it, and test a new snapshot.', t.name;
        END IF;
      END IF;
      IF t.is_counted THEN
        tables := tables + 1;
        total := total + found_rows;
      END IF;
      -- The rollback frees the table's locks, which would otherwise run out.
      RAISE SQLSTATE 'RT000';
    EXCEPTION WHEN SQLSTATE 'RT000' THEN
    END;
  END LOOP;
  RAISE LOG 'counted % %', tables, total;
END $do$`;

const SCRIPT = `
damage='^XX00[12] (ERROR|FATAL|PANIC)|(ERROR|FATAL|PANIC): +(could not (open|read) file "(base|global|pg_tblspc)/|could not read block'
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
exit_on_error = on
fsync = off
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
single() { $as "$server" --single -j -D "$dir" -c config_file="$scratch/conf" -- "$1" >/dev/null 2>"$log" || refused $?; }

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
    'Lost WAL can pass, and so can changed bytes if data checksums are off.',
  command: paths =>
    scriptCommand(
      paths,
      DATABASE_FUNCTIONS,
      `cat >"$scratch/sql" <<'SQL'\n${READ_TABLES}\nSQL\n`,
      SCRIPT,
    ),
  read: end => readScript(end, 'tables', 'rows'),
};
