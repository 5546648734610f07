import { DATABASE_FUNCTIONS, readScript, scriptCommand } from './script';
import { TestEngine } from './TestEngine';

const SCRIPT = `
damage='ERROR.*([Cc]orrupt|[Cc]hecksum mismatch|Tried to read|outside the tablespace bounds|bytes should have been read|Tablespace is missing|Cannot read first page)'
damage="$damage|^check: .*(Corrupt|Tablespace is missing|doesn't exist in engine|Incorrect (information|file format))"
harmless='ERROR.*([Ee]ncrypt|[Kk]eyring|not currently loaded|page.size)|Unknown storage engine|^unclosed:'
PATH=$PATH:/usr/sbin:/usr/libexec:/opt/bitnami/mariadb/sbin:/opt/bitnami/mariadb/bin:/opt/bitnami/mysql/bin
program mysqld mariadbd; server=$found
program mysql mariadb; client=$found

holds_data() { any "$1/ibdata1" "$1/mysql.ibd" "$1/mysql/db.frm"; }
locate "$@"
require ./ibdata1
[ ! -e ibdata2 ] || stop NotOpened 'The system tablespace has several files, whose sizes only the config has.'
# Without its redo log, MySQL starts and has lost rows. The config can put it in a directory of its own.
redo=$dir
for root; do
  for it in "$root" "$root"/* "$root"/*/*; do
    any "$redo/ib_logfile0" "$redo/#innodb_redo" || ! any "$it/ib_logfile0" "$it/#innodb_redo" || [ -e "$it/ibdata1" ] || redo=$it
  done
done
require "$redo/ib_logfile0" "$redo"/#innodb_redo/#ib_redo*[0-9]
become ibdata1
$as mkdir -p "$dir/#restore-test" 2>>"$log" || refused 1

set -- --no-defaults --datadir="$dir" --socket="$scratch/s" --pid-file="$scratch/p" \\
  --innodb-log-group-home-dir="$redo" --tmpdir="$dir/#restore-test" --skip-networking --skip-grant-tables --loose-skip-slave-start \\
  --innodb-buffer-pool-size=32M --innodb-buffer-pool-load-at-startup=OFF --performance-schema=OFF \\
  --table-open-cache=200 --secure-file-priv="$dir/#restore-test" --myisam-recover-options=OFF --server-id=1
[ "$($as id -u)" != 0 ] || set -- "$@" --user=root
case $("$server" --no-defaults --version 2>&1) in
  *MariaDB*) set -- "$@" --aria-recover-options=OFF --aria-pagecache-buffer-size=16M ;;
  *) set -- "$@" --loose-mysqlx=OFF --loose-skip-replica-start ;;
esac
# Crash recovery needs the binlog, to decide the transactions that were being committed.
for index in *.index; do
  case $index in *relay*) continue ;; esac
  [ ! -f "$index" ] || set -- "$@" --log-bin="\${index%.index}"
done

ask() {
  "$client" --no-defaults --socket="$scratch/s" --user=root --default-character-set=utf8mb4 \\
    --batch --skip-column-names --binary-mode "$@"
}
answers() { [ -S "$scratch/s" ] && ask -e 'SELECT 1'; }
serve answers "$server" "$@" || {
  status=$?
  if logged MY-011087; then
    serve answers "$server" "$@" --lower-case-table-names=1
  elif logged 'Found [0-9]+ prepared transactions'; then
    # The binlog is elsewhere. Some versions exit after they have rolled those transactions back.
    serve answers "$server" "$@" --tc-heuristic-recover=ROLLBACK || serve answers "$server" "$@"
  else
    # A table that the redo log misses may only be in a directory that the config names.
    if logged MY-012179; then for it in */*.ibd; do [ ! -e "$it" ] || require "$it"; done; fi
    refused $status
  fi || refused $?
}
# Recovery reports what it has repaired, such as a torn page.
: >"$log"

# CHECK TABLE skips the pages of BLOBs, which CHECKSUM TABLE reads.
ask --raw >"$scratch/sql" 2>>"$log" <<'SQL' || client_failed $?
SELECT CONCAT('CHECK TABLE ', name, ';',
  IF(is_own, '', CONCAT('CHECKSUM TABLE ', name, '; SELECT ''rows'', COUNT(*) FROM ', name, ';')))
FROM (
  SELECT table_schema IN ('mysql', 'sys') AS is_own,
    CONCAT('\`', REPLACE(table_schema, '\`', '\`\`'), '\`.\`', REPLACE(table_name, '\`', '\`\`'), '\`') AS name
  FROM information_schema.tables
  WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED')
    AND table_schema NOT IN ('information_schema', 'performance_schema')
    AND NOT (table_schema = 'mysql' AND table_name IN ('general_log', 'slow_log'))
) AS t;
SQL
ask <"$scratch/sql" >"$out" 2>"$scratch/error" &
reader=$!
# MySQL can log a damaged page, and then never answer.
while kill -0 $reader 2>/dev/null; do
  ! logged "$damage" || refused 1
  sleep 1
done
wait $reader
status=$?

tables=0 rows=0 unclosed= bad= tab=$(printf '\\t')
while IFS=$tab read -r name value kind text; do
  case $name/$value/$kind/$text in
    rows/*//) tables=$((tables + 1)) rows=$((rows + value)) ;;
    */check/warning/*'closed the table properly'*) unclosed=$name ;;
    */check/status/OK | */check/note/* | */check/[Ww]arning/*) ;;
    */check/* | */NULL//)
      bad=1
      # MyISAM is not safe in a crash, so a table that was open may only need a repair.
      [ "$name" = "$unclosed" ] && echo "unclosed: $name $text" || echo "check: $name $text"
      ;;
  esac
done <"$out" >>"$log"
cat "$scratch/error" >>"$log"
[ $status = 0 ] || client_failed $status
# MariaDB returns wrong values from a damaged BLOB, and only logs that.
[ -z "$bad" ] && ! logged "$damage" || refused 1
finish Passed "tables=$tables rows=$rows open=$opened"
`;

/** MySQL and MariaDB, also under Galera. */
export const MYSQL: TestEngine = {
  name: 'MySQL',
  apps: /^(mysql|mariadb|mariadb galera|galera)$/i,
  memoryMiB: 512,
  limit: 'Changed bytes in a MyISAM table can pass.',
  command: paths => scriptCommand(paths, DATABASE_FUNCTIONS, SCRIPT),
  read: end => readScript(end, 'tables', 'rows'),
};
