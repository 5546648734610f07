import { EXPANDABLE } from '../cluster/prerequisites';
import { chart, PDB, PEERS } from '../disasters/charts';
import { QuorumApp } from './QuorumApp';

/** This image must have MariaDB, Galera, bash and rsync. Its entry point is not used. */
const image = process.env.GALERA_IMAGE ?? 'bitnami/mariadb-galera:10.11';

const DATA = '/bitnami/mariadb/data';
const SERVER = `--no-defaults --datadir=${DATA} --innodb-buffer-pool-size=32M --innodb-log-file-size=8M --innodb-use-native-aio=0`;

/** On a busy host, the default timeouts evict a healthy member. */
const PROVIDER =
  'gcache.size=8M;evs.suspect_timeout=PT20S;evs.inactive_timeout=PT40S;evs.install_timeout=PT20S';

/** As in the usual chart, the member that stopped last starts the cluster, and so does an empty first member that finds no peer. */
const START = `hasPeer() { for peer in \${PEERS//,/ }; do mariadb-admin -h $peer --connect-timeout=2 ping && return; done; }
join=$PEERS
mkdir -p ${DATA}
if grep -s 'safe_to_bootstrap: 1' ${DATA}/grastate.dat; then
  hasPeer || join=
elif [[ $HOSTNAME = db-0 && ! -d ${DATA}/mysql ]] && ! hasPeer; then
  mariadb-install-db ${SERVER} --skip-name-resolve
  join=
fi
# Galera resolves its peers only once, so wait until DNS has the new pods.
until [[ -z $join || $(getent hosts $HOSTNAME.db) = "$IP "* ]]; do sleep 1; done
exec mariadbd ${SERVER} --socket=/tmp/db.sock --skip-grant-tables --skip-name-resolve --binlog-format=row \\
  --wsrep-on --wsrep-provider=$(find /usr/lib /opt -name libgalera_smm.so | head -1) \\
  --wsrep-provider-options='${PROVIDER}' --wsrep-node-address=$IP --wsrep-cluster-address=gcomm://$join`;

const sql = (host: string, query: string) =>
  `timeout 10 mariadb -h ${host} --connect-timeout=2 -Ne "${query}"`;

/** Three members of MariaDB Galera, which are ready as soon as they answer. */
export function galera(
  podManagementPolicy: 'OrderedReady' | 'Parallel',
): QuorumApp {
  const claim = {
    metadata: { name: 'data' },
    spec: {
      storageClassName: EXPANDABLE,
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '256Mi' } },
    },
  };
  const container = {
    image,
    command: ['bash', '-c', START],
    env: [
      ...PEERS.env,
      { name: 'IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
    ],
    readinessProbe: {
      exec: { command: ['mariadb-admin', '-h', '127.0.0.1', 'status'] },
      periodSeconds: 5,
      timeoutSeconds: 10,
    },
    volumeMounts: [
      { name: 'data', mountPath: '/bitnami/mariadb' },
      { name: 'tmp', mountPath: '/tmp' },
    ],
  };
  return {
    objects: [
      PDB,
      ...chart(
        { podManagementPolicy, volumeClaimTemplates: [claim] },
        container,
        {
          terminationGracePeriodSeconds: 60,
          securityContext: { runAsUser: 1001, fsGroup: 1001 },
          volumes: [{ name: 'tmp', emptyDir: {} }],
        },
      ),
    ],
    port: 3306,
    clientImage: image,
    create: sql(
      'clients',
      'create database if not exists shop; create table if not exists shop.orders (n int primary key)',
    ),
    write: sql('clients', 'insert into shop.orders values ($n)'),
    list: sql('clients', 'select n from shop.orders'),
    digest: sql(
      '$host',
      "set wsrep_sync_wait = 1; select concat(count(*), ' rows, sum ', sum(n)) from shop.orders",
    ),
  };
}
