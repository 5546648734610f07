import assert from 'node:assert/strict';
import { barePod } from '../cluster/compliant';
import { chart } from '../disasters/charts';
import { OwnedApp } from '../disasters/OwnedApp';
import { eventually } from '../settle';

/** Patroni publishes no image. This one must have `patroni` and `psql` on its path, and run as the user 999. */
const image = process.env.PATRONI_IMAGE ?? 'patroni:3';

const CONFIG = {
  scope: 'db',
  name: '$(NAME)',
  kubernetes: {
    namespace: '$(NAMESPACE)',
    labels: { app: 'db' },
    scope_label: 'app',
  },
  restapi: { listen: '0.0.0.0:8008', connect_address: '$(IP):8008' },
  // On a busy host, the default timeouts demote a healthy primary.
  bootstrap: { dcs: { ttl: 100, retry_timeout: 40 } },
  postgresql: {
    listen: '0.0.0.0:5432',
    connect_address: '$(IP):5432',
    data_dir: '/data/pg',
    pgpass: '/tmp/pgpass',
    basebackup: { checkpoint: 'fast' },
    authentication: {
      superuser: { username: 'postgres' },
      replication: { username: 'replica' },
    },
    pg_hba: ['local all all trust', 'host all,replication all all trust'],
  },
};

const PSQL =
  "psql -qAt 'host=db-0.db,db-1.db,db-2.db user=postgres target_session_attrs=read-write connect_timeout=2' -c";
const WRITER = `until ${PSQL} 'create table writes (n int)'; do sleep 1; done 2>/dev/null
n=0; while true; do n=$((n + 1)); ${PSQL} "insert into writes values ($n) returning n" 2>/dev/null; sleep 0.3; done`;

/** Lets Patroni use Kubernetes as its store, and returns the manifest of its members. */
export async function patroniManifest(
  app: OwnedApp,
  {
    replicas = 3,
    storageClassName,
  }: { replicas?: number; storageClassName?: string } = {},
): Promise<object[]> {
  await app.kubectl(
    'create',
    'role',
    'patroni',
    '--resource=pods,configmaps',
    '--verb=get,list,watch,create,patch,update,delete',
  );
  await app.kubectl(
    'create',
    'rolebinding',
    'patroni',
    '--role=patroni',
    `--serviceaccount=${app.ref.namespace}:default`,
  );
  const fields = {
    NAME: 'metadata.name',
    NAMESPACE: 'metadata.namespace',
    IP: 'status.podIP',
  };
  const container = {
    image,
    command: undefined,
    args: ['patroni'],
    env: [
      ...Object.entries(fields).map(([name, fieldPath]) => ({
        name,
        valueFrom: { fieldRef: { fieldPath } },
      })),
      { name: 'PATRONI_CONFIGURATION', value: JSON.stringify(CONFIG) },
    ],
    readinessProbe: {
      httpGet: { path: '/readiness', port: 8008 },
      timeoutSeconds: 5,
    },
  };
  const claim = {
    metadata: { name: 'data' },
    spec: {
      storageClassName,
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
    },
  };
  return chart({ replicas, volumeClaimTemplates: [claim] }, container, {
    terminationGracePeriodSeconds: 30,
  });
}

/** Runs a query on the primary. */
export function onPrimary(app: OwnedApp, query: string): Promise<string> {
  return eventually(
    120_000,
    () => app.kubectl('exec', 'db-0', '--', 'sh', '-c', `${PSQL} "$0"`, query),
    3_000,
  );
}

/** Starts three Patroni members, and a pod `writer` that logs each acknowledged row. */
export async function deployPatroni(app: OwnedApp): Promise<void> {
  await app.apply([
    ...(await patroniManifest(app)),
    barePod('writer', { image, command: ['sh', '-c', WRITER] }),
  ]);
  await app.ready();
}

/** Restarts three Patroni members while a client writes, and reads every acknowledged row afterwards. */
export async function patroniRestarted(app: OwnedApp): Promise<void> {
  const primary = () =>
    eventually(180_000, async () => {
      const { verdict, identities } = await app.view();
      assert.equal(verdict.reason, 'Healthy', verdict.sentence);
      return identities.find(it => it.appRole?.isPrimary)!.name;
    });
  const acknowledged = async () =>
    (await app.kubectl('logs', 'writer')).split('\n');
  await app.step('a restart under writes loses none', async () => {
    await deployPatroni(app);
    const before = await primary();
    await eventually(90_000, async () =>
      assert((await acknowledged()).length > 5),
    );

    await app.operate({ repair: 'restart' });
    const after = await primary();
    const { length } = await acknowledged();
    await eventually(90_000, async () =>
      assert((await acknowledged()).length > length),
    );
    const written = await acknowledged();
    const stored = (
      await app.kubectl(
        'exec',
        'writer',
        '--',
        'sh',
        '-c',
        `${PSQL} 'table writes'`,
      )
    ).split('\n');
    assert.deepEqual(
      written.filter(it => !stored.includes(it)),
      [],
    );
    return `${written.length} of ${written.at(-1)} writes acknowledged and kept; primary ${before}, then ${after}`;
  });
  // The writer would stop a later drain, because it has no controller.
  await app.kubectl('delete', 'statefulsets,pods', '--all', '--now');
}
