import { DATABASE_FUNCTIONS, readScript, scriptCommand } from './script';
import { TestEngine } from './TestEngine';

const SCRIPT = `
damage='^invalid: |checksum error|WT_TRY_SALVAGE|[Dd]ata corruption|corrupted file|does not appear to be a WiredTiger file'
damage="$damage|failed to read [0-9]+ bytes|\\\\.wt: .*No such file"
harmless='[Ee]ncryptor|unknown compressor'
PATH=$PATH:/opt/bitnami/mongodb/bin
program mongod; server=$found
program mongosh mongo; client=$found

holds_data() { any "$1/WiredTiger.turtle" "$1/WiredTiger.wt" "$1/_mdb_catalog.wt"; }
locate "$@"
require ./WiredTiger.wt
require ./WiredTiger.turtle ./WiredTiger.turtle.set
require ./_mdb_catalog.wt
# Without its journal, the server starts and has lost documents. This LSN means that it kept none.
grep -aqs 'checkpoint_lsn=(4294967295,' WiredTiger.turtle || require ./journal/WiredTigerLog.*
become WiredTiger.wt

set -- --dbpath "$dir" --bind_ip "$scratch/m.sock" --nounixsocket --wiredTigerCacheSizeGB 0.25 \\
  --setParameter ttlMonitorEnabled=false --setParameter diagnosticDataCollectionEnabled=false
# A BSON boolean is the option's name, a zero byte and its value.
is_set() { tr '\\000\\001' 01 <storage.bson | grep -aq "$1"01; }
is_set directoryPerDB && set -- "$@" --directoryperdb
is_set directoryForIndexes && set -- "$@" --wiredTigerDirectoryForIndexes

trim_log() { grep -av '"s":"[IW]"' "$log" >"$scratch/errors"; cat "$scratch/errors" >"$log"; }
listens() { logged '[Ww]aiting for connections'; }
# A member of a replica set has its newest writes only in the oplog. A standalone has no oplog.
serve listens "$server" "$@" --setParameter recoverFromOplogAsStandalone=true || {
  status=$?
  logged '"id":31229|[Oo]plog.*(not found|no oplog)|no oplog found' || { trim_log; refused $status; }
  serve listens "$server" "$@" || { status=$?; trim_log; refused $status; }
}

cat >"$scratch/check.js" <<'JS'
var tables = 0, rows = 0, isValid = true;
db.adminCommand({ listDatabases: 1, nameOnly: true }).databases.forEach(function (it) {
  var base = db.getSiblingDB(it.name);
  base.getCollectionInfos({ type: { $ne: 'view' } }, true).forEach(function (info) {
    // A time series is a view of its buckets, unless it has no collection of them.
    if (info.type === 'timeseries' && base.getCollectionInfos({ name: 'system.buckets.' + info.name }, true).length) return;
    var result = base.runCommand({ validate: info.name, full: true });
    if (!result.ok) throw new Error(result.errmsg);
    if (!result.valid) {
      isValid = false;
      print('invalid: ' + it.name + '.' + info.name);
    }
    if (/^(admin|config|local)$/.test(it.name) || /^system\\.(?!buckets\\.)/.test(info.name)) return;
    tables += 1;
    rows += Number(result.nrecords);
  });
});
if (isValid) print('tables=' + tables + ' rows=' + rows);
JS
# The shell must send no telemetry, and look for no update.
mkdir -p "$scratch/.mongodb/mongosh"
echo '{"enableTelemetry":false,"updateURL":"","snippetIndexSourceURLs":"","disableLogging":true}' >"$scratch/.mongodb/mongosh/config"
socket=$(echo "$scratch/m.sock" | sed 's,/,%2F,g')
"$client" --quiet --norc "mongodb://$socket/admin" "$scratch/check.js" >"$out" 2>&1 </dev/null
status=$?
counts=$(grep -aE '^tables=[0-9]+ rows=[0-9]+$' "$out") && [ $status = 0 ] &&
  finish Passed "$counts open=$opened"
trim_log
cat "$out" >>"$log"
client_failed $status
`;

/** MongoDB validates each collection, with its indexes. */
export const MONGODB: TestEngine = {
  name: 'MongoDB',
  apps: /^mongodb$/i,
  memoryMiB: 768,
  limit: 'A cut or changed journal can pass, with its last writes lost.',
  command: paths => scriptCommand(paths, DATABASE_FUNCTIONS, SCRIPT),
  read: end => readScript(end, 'tables', 'rows'),
};
