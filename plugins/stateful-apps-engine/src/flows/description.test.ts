import {
  annotated,
  budget,
  chartApp,
  makeUnready,
  PEERS,
  runningApp,
} from '../__testUtils__/chartApp';
import {
  hasNoRecentBackup,
  parseImageDefaults,
  projectObject,
  summarizeApp,
} from '../common';
import { forecast } from '../forecast/forecast';
import { withSnapshots } from '../operations/__testUtils__';
import { planRepair } from '../operations/plan/planRepair';
import { advise, overviewOf } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { findSiblings } from '../status/replication/siblings';

const drain = app =>
  forecast(app, { type: 'drain-node', node: app.pods[0].nodeName });
const stated = value => ({ metadata: annotated('replication', value) });

function listOf(app) {
  const { hasSingleCopy, hasUnknownCopies } = overviewOf(app);
  return (
    (hasSingleCopy && 'at risk') || (hasUnknownCopies && 'unknown') || 'neither'
  );
}

function manifest(
  name,
  {
    replicas = 1,
    image = 'example/db:1',
    env = {},
    hasClaim = true,
    instance = 'shop',
  } = {},
) {
  const labels = { 'app.kubernetes.io/instance': instance, component: name };
  const container = {
    name: 'main',
    image,
    readinessProbe: { tcpSocket: { port: 1 } },
    env: Object.entries(env).map(([key, value]) => ({ name: key, value })),
    volumeMounts: hasClaim ? [{ name: 'data', mountPath: '/data' }] : [],
  };
  return {
    metadata: { name, namespace: 'course', uid: name },
    spec: {
      replicas,
      serviceName: name,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [container] } },
      volumeClaimTemplates: hasClaim ? [{ metadata: { name: 'data' } }] : [],
    },
  };
}

/** Running StatefulSets that know each other. Their first pods are on different nodes. */
function together(...sets) {
  const apps = sets.map((set, index) =>
    runningApp(set, [], ordinal => (index + 2 * ordinal) % 3),
  );
  const podsOf = set => apps.find(it => it.statefulSet === set).pods;
  return apps.map(app => ({
    ...app,
    siblings: findSiblings(
      app,
      apps.map(it => it.statefulSet),
      podsOf,
    ),
  }));
}

function partialRestore(given) {
  const app = withSnapshots(given);
  const { set, name } = assessApp(app, 1).snapshots.items[0];
  const plan = planRepair(app, {
    repair: 'restore-volumes',
    snapshot: set ?? name,
  });
  expect(plan.refusedBy).toBeUndefined();
  return plan.risks?.find(it => it.code === 'PartialRestore')?.sentence;
}

it.each([
  ['one replica', {}, 'at risk'],
  ['replicas of an unknown image', { replicas: 3 }, 'unknown'],
  ['a peer list', { replicas: 3, env: PEERS }, 'unknown'],
  ['copies', { replicas: 3, ...stated('quorum') }, 'neither'],
  [
    'copies on one node',
    { replicas: 3, nodeOf: () => 0, ...stated('quorum') },
    'at risk',
  ],
  [
    'copies on emptyDirs',
    {
      replicas: 3,
      claims: {},
      emptyDirs: { data: '/data' },
      ...stated('quorum'),
    },
    'at risk',
  ],
  [
    'independent replicas',
    { replicas: 3, ...stated('independent') },
    'at risk',
  ],
  ['only /tmp', { claims: {}, emptyDirs: { tmp: '/tmp' } }, 'unknown'],
  ['no volume', { claims: {} }, 'unknown'],
  ['an app without data', { claims: {}, image: 'memcached' }, 'neither'],
  ['a quorum by its image', { replicas: 3, image: 'zookeeper' }, 'unknown'],
  ['a stated quorum', { replicas: 3, ...stated('quorum') }, 'neither'],
  [
    'a cache whose SingleCopy is dismissed',
    { metadata: annotated('dismissed-recommendations', 'SingleCopy') },
    'neither',
  ],
  [
    'an emptyDir whose SingleCopy is dismissed',
    {
      claims: {},
      emptyDirs: { data: '/data' },
      metadata: annotated('dismissed-recommendations', 'SingleCopy'),
    },
    'at risk',
  ],
])('lists %s', (_, shape, list) => {
  expect(listOf(chartApp(shape))).toBe(list);
});

it.each([
  [{ emptyDirs: { 'monitor-data': '/opt/monitor/etc' } }, 'reduced'],
  [{ claims: {}, emptyDirs: { tmp: '/tmp' } }, 'interrupted'],
  [{ claims: {} }, 'interrupted'],
  [{ claims: {}, image: 'opensearch' }, 'unknown'],
  [{ claims: {}, image: 'clickhouse-keeper' }, 'unknown'],
  [{ claims: {}, image: 'memcached' }, 'interrupted'],
  [{ claims: {}, emptyDirs: { data: '/tmp/db' } }, 'unknown'],
  [{ claims: {}, emptyDirs: { work: '/data' } }, 'data-lost'],
  [{ replicas: 2, emptyDirs: { wal: '/wal' }, ...stated('quorum') }, 'at-risk'],
])('forecasts a drain of %j as %s', (shape, outcome) => {
  expect(drain(chartApp(shape)).outcome).toBe(outcome);
});

it.each([
  ['shards', 'MajorityRemoved,ShardRemoved'],
  [' Shards, quorum', 'MajorityRemoved,ShardRemoved'],
  ['quorum', 'MajorityRemoved'],
  ['independent,shards', 'ShardRemoved'],
])(
  'keeps votes and shards apart for peers that are annotated with %s',
  (value, risks) => {
    const plan = planRepair(
      chartApp({ replicas: 3, env: PEERS, ...stated(value) }),
      { repair: 'scale', replicas: 1 },
    );
    expect(plan.risks.map(it => it.code).join()).toBe(risks);
  },
);

it.each([
  { image: 'postgresql-repmgr' },
  {
    image: 'redis',
    env: { REDIS_REPLICATION_MODE: 'replica' },
    ...stated('primary'),
  },
])('restores all replicas of %j, because the primary is among them', shape => {
  expect(partialRestore(chartApp({ replicas: 3, ...shape }))).toBeUndefined();
});

it('says in every scenario that Vault starts sealed', () => {
  const app = chartApp({
    replicas: 3,
    image: 'vault',
    others: [budget({ maxUnavailable: 1 }, 1)],
  });
  for (const volume of app.persistentVolumes) delete volume.pinnedToNodes;
  for (const { summary, sentence } of [
    drain(app),
    forecast(app, { type: 'replace-nodes' }),
  ])
    expect(summary ?? sentence).toContain('sealed');
});

describe('StatefulSets of one release', () => {
  const env = { DB_MASTER_HOST: 'main-0.main.course.svc', DB_MODE: 'replica' };

  it('are a primary and its copy, if one names the other', () => {
    const [main, copy] = together(manifest('main'), manifest('copy', { env }));
    expect([listOf(main), listOf(copy)]).toEqual(['unknown', 'unknown']);
    expect(partialRestore(main)).toMatch(/StatefulSet copy .* ahead of main/);
    expect(partialRestore(copy)).toContain('the primary overwrites');
  });

  it('are no copy of a primary without a lasting volume', () => {
    const volatile = manifest('main');
    volatile.spec.volumeClaimTemplates = [];
    volatile.spec.template.spec.volumes = [{ name: 'data', emptyDir: {} }];
    const [main] = together(volatile, manifest('copy', { env, replicas: 2 }));
    expect(listOf(main)).toBe('at risk');
  });

  it.each([
    { image: 'example/api' },
    { instance: 'other' },
    { hasClaim: false },
    { env: { DB_HOST: 'main' } },
  ])('do not count a client as a copy: %j', client => {
    expect(
      listOf(
        together(manifest('main'), manifest('client', { env, ...client }))[0],
      ),
    ).toBe('at risk');
  });

  it('are not known to be copies if a worker names its master', () => {
    const apps = together(
      manifest('main'),
      manifest('worker', { env: { MASTER_URL: 'http://main:80' } }),
    );
    expect(apps.map(listOf)).toEqual(['unknown', 'unknown']);
  });

  it('keep no credential of an address', () => {
    const set = manifest('copy', {
      env: {
        PRIMARY_URL: 'db://user:a;hunter2.x@main:5432',
        MASTER_PASSWORD: 'hunter2',
      },
    });
    expect(projectObject('statefulsets', set).workload.links.hosts).toEqual([
      'main',
    ]);
  });

  it('count voting siblings towards availability and the majority', () => {
    const members = { MEMBERS: 'db-0.db,db-1.db,witness-0.witness' };
    const [db, witness] = together(
      manifest('db', { replicas: 2, env: members }),
      manifest('witness', { hasClaim: false, env: members }),
    );
    expect(
      planRepair(witness, { repair: 'restart-pod', ordinal: 0 }).notes.join(),
    ).not.toContain('app is down');
    expect(drain(witness).sentence).toContain('2 of 3 pods stay ready');
    expect(drain(db).outcome).toBe('reduced');

    makeUnready(db, 1);
    expect(drain(db).outcome).toBe('at-risk');
  });
});

describe('statefulApps.images', () => {
  const images = parseImageDefaults([
    { image: 'redis', replication: ['quorum', 'shards'], snapshots: 'velero' },
    { image: 'backup/*', replication: 'independent' },
  ]);
  const overview = set =>
    overviewOf({
      ...runningApp(set),
      statefulSet: projectObject('statefulsets', set, [], images),
    });

  it('outranks the built-in table, and yields to an annotation', () => {
    const set = manifest('db', {
      replicas: 3,
      image: 'mirror.example.com:5000/library/redis:7@sha256:0',
    });
    expect(overview(set)).toMatchObject({
      hasBackupTool: true,
      description: {
        votes: { value: true },
        data: { value: 'part', source: 'config' },
      },
    });

    Object.assign(set.metadata, annotated('replication', 'primary'));
    expect(overview(set).description.data).toEqual({
      value: 'all',
      source: 'annotation',
    });
  });

  it("ignores a sidecar's image, even if it mounts the data", () => {
    const set = manifest('db', { replicas: 3, image: 'not-redis' });
    const { containers } = set.spec.template.spec;
    containers.push({
      ...containers[0],
      name: 'backup',
      image: 'backup/redis',
    });
    expect(overview(set).description.data).toBeUndefined();
  });

  it('names an invalid entry', () => {
    expect(() =>
      parseImageDefaults([{ image: 'db', replication: 'raft' }]),
    ).toThrow('images[0].replication');
  });
});

it.each([
  [0.5, false, 'neither'],
  [2, true, 'neither'],
  [400, true, 'at risk'],
])(
  'counts a snapshot that is %f days old by its age',
  (days, isOverdue, list) => {
    const app = withSnapshots(chartApp());
    const now = Date.parse(app.snapshots.items[0].takenAt) + days * 86_400_000;
    app.now = new Date(now).toISOString();

    expect([
      hasNoRecentBackup(summarizeApp(assessApp(app, 1)), now),
      listOf(app),
    ]).toEqual([isOverdue, list]);
  },
);
