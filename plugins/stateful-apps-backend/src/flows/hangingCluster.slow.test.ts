import {
  createWorld,
  PracticeCluster,
  startPracticeCluster,
} from 'practice-cluster';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { expectDescribed } from '../__testUtils__/openApi';
import { withClusters } from '../__testUtils__/withClusters';

jest.setTimeout(300_000);

const HEALTHY = ['practice', 'second'];
const SILENT_APPS = ['consul', 'consul-persistent', 'c', 'd', 'e', 'f', 'g'];

let stage: BackupDriver;
const clusters: Record<string, PracticeCluster> = {};
let silentBackup: string;

/** A cluster with the stage's tokens, whose clock follows the stage's. */
async function startCluster(seed: number): Promise<PracticeCluster> {
  const world = createWorld({
    seed,
    storage: true,
    now: stage.now(),
    settled: true,
  });
  const follow = () => {
    world.clock.advance(Math.max(0, stage.now() - world.clock.now()));
    stage.world.clock.after(20, follow);
  };
  follow();
  const users = Object.fromEntries(
    Object.entries(stage.cluster.tokens).map(([user, token]) => [
      user,
      { token },
    ]),
  );
  return startPracticeCluster({ world, users, manualClock: true });
}

function annotate(
  cluster: string,
  app: string,
  annotations: object,
  labels = {},
) {
  clusters[cluster].store.update(
    'statefulsets',
    'course',
    app,
    ({ metadata }) => {
      metadata.annotations = { ...metadata.annotations, ...annotations };
      metadata.labels = { ...metadata.labels, ...labels };
    },
  );
}

const schedule = (cluster, app) =>
  annotate(cluster, app, { 'stateful-apps.io/backup-schedule': '* * * * *' });
const get = path =>
  stage.during(fetch(`${stage.backends[0].url}${path}`).then(it => it.json()));
const runs = (cluster, state) =>
  stage.knex('backup_runs').where({ cluster, state, trigger: 'schedule' });

beforeAll(async () => {
  await BackupDriver.start({
    entities: [
      {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'Component',
        metadata: {
          namespace: 'default',
          name: 'typo',
          annotations: {
            'stateful-apps.io/statefulset': 'second/course/cnosul',
          },
        },
      },
    ],
    async seed(driver) {
      stage = driver;
      clusters.silent = await startCluster(2);
      clusters.practice = stage.cluster;
      clusters.second = await startCluster(3);
      const { store } = clusters.silent;
      const { spec } = store.get('statefulsets', 'course', 'consul');
      for (const name of SILENT_APPS.slice(2)) {
        const labels = { app: name };
        const containers = [
          {
            ...spec.template.spec.containers[0],
            args: [
              'agent',
              '-server',
              '-bootstrap-expect=1',
              '-client=0.0.0.0',
              '-data-dir=/consul/data',
            ],
          },
        ];
        store.create('statefulsets', {
          metadata: { name, namespace: 'course' },
          spec: {
            ...spec,
            replicas: 1,
            selector: { matchLabels: labels },
            template: { metadata: { labels }, spec: { containers } },
          },
        });
      }
    },
    chain: {
      configure: config =>
        withClusters(
          config,
          Object.fromEntries(
            Object.entries(clusters).map(([name, it]) => [name, it.url]),
          ),
        ),
    },
  });
  stage.clusterName = 'silent';
  await stage.pass(60_000);
  for (const app of SILENT_APPS)
    silentBackup = (await stage.backUp(app)).backupId;
  const { faults } = clusters.silent;
  faults.onRequests({ delayMs: 3_600_000 });
  for (const app of SILENT_APPS) schedule('silent', app);
  await stage.until(async () => (await runs('silent', 'running')).length === 3);
  faults.stallWatches();
});

afterAll(async () => {
  await clusters.silent.close();
  await stage.stop();
  await clusters.second.close();
});

describe.each(HEALTHY)('cluster %s, while another hangs', cluster => {
  beforeEach(() => {
    stage.clusterName = cluster;
  });

  it('keeps its backups', async () => {
    schedule(cluster, 'consul');
    await stage.until(
      async () => (await runs(cluster, 'succeeded')).length >= 2,
      180_000,
    );
    expect(await runs('silent', 'succeeded')).toEqual([]);
  });

  it('keeps its statuses and operations', async () => {
    await stage.verdict('Healthy');
    const run = await stage.repair({ repair: 'restart-pod', ordinal: 1 });
    expect(run.state).toBe('done');
    await stage.verdict('Healthy');
  });
});

it('compares a backup while the comparisons of another cluster hang', async () => {
  stage.clusterName = 'silent';
  const url = stage.url(`/backups/${silentBackup}/diff`, { app: 'g' });
  const answers = Array.from({ length: 5 }, () => fetch(url));
  expect((await stage.during(Promise.race(answers))).status).toBe(429);
  stage.clusterName = 'second';
  const { backupId } = await stage.backUp();
  expect((await stage.api(`/backups/${backupId}/diff`)).status).toBe(200);
});

it("fails the silent cluster's backups in turn", async () => {
  const failed = async () =>
    (await runs('silent', 'failed')).map(it => it.name);
  while (new Set(await failed()).size < SILENT_APPS.length) {
    // Timeouts run on real time, so the test ends the requests itself.
    clusters.silent.faults.dropConnections();
    await stage.pass(40_000, 500);
  }
  const turns = await stage
    .knex('backup_runs')
    .where({ cluster: 'silent', trigger: 'schedule' })
    .orderBy(['started_at', 'attempt'])
    .limit(SILENT_APPS.length);
  expect(turns.map(it => it.name).sort()).toEqual([...SILENT_APPS].sort());
  stage.clusterName = 'silent';
  expect((await stage.list()).status.state).toBe('failed');
});

it('serves the catalog entries of the others, also after a restart', async () => {
  for (const cluster of HEALTHY) {
    annotate(
      cluster,
      'consul',
      {
        'stateful-apps.io/entity': `component:default/${cluster}`,
        'stateful-apps.io/catalog-info': '{"owner":"group:default/shop"}',
      },
      { 'app.kubernetes.io/managed-by': 'stateful-apps' },
    );
  }
  await stage.backends[0].stop();
  await stage.addBackend();
  const view = await stage.until(async () => {
    const found = await get('/entities');
    return found.incompleteClusters.length === 1 && found;
  });
  expectDescribed('/entities', 200, view);
  expect(view).toMatchObject({
    complete: false,
    incompleteClusters: ['silent'],
  });
  expect(view.items.map(it => it.ref.cluster).sort()).toEqual(HEALTHY);

  expect((await get('/apps')).loading).toBe(true);
  const list = await get('/apps?entityRef=component:default/typo');
  expect(list.loading).toBeUndefined();
  expect(list.problems).toEqual([expect.stringContaining('cnosul')]);
});
