import { memberInputs } from '../__fixtures__/memberInputs';
import { annotated, chartApp } from '../__testUtils__/chartApp';
import { projectObject, summarizeApp } from '../common';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { planRepair } from '../operations/plan/planRepair';
import { overviewOf } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { loadFixture } from '../testUtils';

const POSTGRES = {
  image: 'postgres',
  claims: { data: '/var/lib/postgresql/data' },
};
const LVM = 'local.csi.openebs.io';

/** An app under a working schedule. Its volumes are on one node if `pinned`. */
function scheduled(storage: any = {}, options: any = POSTGRES): any {
  const {
    driver = 'topolvm.io',
    stated,
    pinned = false,
    policy = 'Delete',
  } = storage;
  const app: any = withSnapshots(chartApp(options));
  app.snapshotSchedule = {
    state: 'active',
    status: { state: 'ok' },
    maxSets: 9,
  };
  app.snapshots.items.forEach((it, at) => {
    it.auto = { claimUid: app.claims[at].uid, setSize: app.claims.length };
  });
  app.snapshots.classes = [
    projectObject('volumesnapshotclasses', {
      metadata: {
        name: 'snap',
        uid: 'snap',
        ...(stated && annotated('copy-location', stated)),
      },
      driver,
      parameters: storage.parameters,
      deletionPolicy: policy,
    }),
  ];
  app.storageClasses = [
    projectObject('storageclasses', {
      metadata: { name: app.claims[0].storageClassName, uid: 'class' },
      provisioner: driver,
      parameters: storage.volume,
    }),
  ];
  for (const it of app.persistentVolumes)
    Object.assign(it, {
      driver,
      source: 'csi',
      pinnedToNodes: pinned ? ['node-1'] : undefined,
    });
  return app;
}

const protection = app => overviewOf(app).protection!;
const notes = app =>
  planRepair(app, { repair: 'set-schedule', schedule: '6h' }).notes!.join(' ');

it.each([
  [{ driver: 'ebs.csi.aws.com' }, 'protected', 'yes yes no yes'],
  [
    {
      driver: 'ebs.csi.aws.com',
      policy: 'Retain',
      parameters: { outpostArn: 'a' },
    },
    'protected',
    'yes yes yes no',
  ],
  [{ driver: 'disk.csi.azure.com' }, 'protected', 'yes yes no no'],
  [
    { driver: 'disk.csi.azure.com', parameters: { RESOURCEGROUP: 'a' } },
    'protected',
    'yes yes no yes',
  ],
  [{ driver: 'rook-ceph.rbd.csi.ceph.com' }, 'protected', 'yes yes no no'],
  [
    {
      driver: 'driver.longhorn.io',
      policy: 'Retain',
      parameters: { type: 'snap' },
    },
    'local',
    'no unknown no no',
  ],
  [{ pinned: true }, 'local', 'yes no no no'],
  [{ driver: 'zfs.csi.openebs.io', pinned: true }, 'local', 'no no no no'],
  [
    { driver: 'io.openebs.csi-mayastor', volume: { repl: '1' } },
    'local',
    'yes no no no',
  ],
  [{ driver: LVM, volume: { thinProvision: 'yes' } }, 'local', 'yes no no no'],
  [{ driver: LVM, stated: 'remote' }, 'unprotected', 'no no no no'],
  [{ driver: 'nfs.csi.k8s.io' }, 'unknown', 'unknown unknown no no'],
  [{ driver: 'example.com' }, 'unknown', 'unknown unknown no no'],
  [{ driver: 'example.com', pinned: true }, 'unknown', 'unknown no no no'],
  [
    { driver: 'example.com', pinned: true, stated: ' Storage' },
    'protected',
    'yes yes no no',
  ],
  [
    { driver: 'ebs.csi.aws.com', stated: 'cloud' },
    'unknown',
    'unknown unknown no no',
  ],
])('%j is %s, and survives: %s', (storage, state, answers) => {
  const found = protection(scheduled(storage));
  expect([found.state, Object.values(found.survives!).join(' ')]).toEqual([
    state,
    answers,
  ]);
});

it('names the node, or the annotation that settles the answer', () => {
  expect(protection(scheduled({ pinned: true })).reason).toBe(
    'The snapshots of data-db-0 are lost with node-1. Add a backup outside the node.',
  );
  const { reason, volumes } = protection(
    scheduled({ driver: 'a.io', pinned: true }),
  );
  expect(reason).toContain(
    'VolumeSnapshotClass snap with stateful-apps.io/copy-location',
  );
  expect(volumes![0].node).toEqual({ answer: 'no', basis: 'assumed' });
});

it('lets an administrator ask for more, or for less', () => {
  const stateOf = (storage, mustSurvive) =>
    protection({ ...scheduled(storage), mustSurvive }).state;
  expect(stateOf({ stated: 'storage' }, ['pvc', 'namespace'])).toBe('local');
  expect(stateOf({ stated: 'storage', policy: 'Retain' }, ['namespace'])).toBe(
    'protected',
  );
  expect(stateOf({ pinned: true }, ['pvc'])).toBe('protected');
});

it('counts no snapshot on the node as a second copy', () => {
  expect(overviewOf(scheduled({ pinned: true })).hasSingleCopy).toBe(true);
  expect(
    overviewOf(scheduled({ pinned: true, stated: 'storage' })).hasSingleCopy,
  ).toBeUndefined();
});

it('has a row for each PVC in the view, and only the worst answers in the fleet', () => {
  const app = scheduled({ stated: 'storage' }, { ...POSTGRES, replicas: 2 });
  app.snapshots.items.pop();
  const view = { ...assessApp(app, 1), ...overviewOf(app) };
  expect(view.protection).toMatchObject({
    state: 'unknown',
    volumes: [
      {
        name: 'data-db-0',
        pvc: { answer: 'yes', basis: 'stated', source: 'Scheduled snapshots' },
      },
      { name: 'data-db-1', pvc: { answer: 'no' } },
    ],
  });
  expect(summarizeApp(view).protection).toMatchObject({
    survives: { pvc: 'no' },
  });
  expect(summarizeApp(view).protection).not.toHaveProperty('volumes');
});

it.each([
  ['storage', 'no'],
  ['remote', 'yes'],
])(
  "says of Consul's backups in a %s store that they survive the cluster: %s",
  (location, cluster) => {
    const backups = { isScheduled: true, status: { state: 'ok' }, location };
    expect(
      protection({ ...loadFixture('consul-persistent-healthy'), backups }),
    ).toMatchObject({
      state: 'protected',
      survives: { pvc: 'yes', node: 'yes', namespace: 'yes', cluster },
    });
  },
);

it('trusts copied files only of a stopped database', () => {
  const app = scheduled({ driver: 'nfs.csi.k8s.io' });
  expect(notes(app)).toContain('one after another');
  app.snapshots.items[0].isOfStoppedApp = true;
  expect(protection(app).state).toBe('protected');
});

it("says in the schedule's plan what will not work", () => {
  expect(notes(scheduled({ driver: LVM }))).toMatch(
    /restores no snapshot.*expands no/,
  );
  const retained = scheduled(
    { policy: 'Retain' },
    { ...POSTGRES, replicas: 3 },
  );
  for (const text of [notes(retained), protection(retained).reason])
    expect(text).toContain('frees no storage: each expired set leaves 3');
  const owned = scheduled();
  owned.statefulSet.owner = { kind: 'postgresql', name: 'main', uid: 'main' };
  expect(notes(owned)).toContain('postgresql main may remove this annotation');
});

describe('a PVC that may lack the data', () => {
  const stateOf = options =>
    protection(scheduled({ stated: 'storage' }, options)).state;
  const redis = (...args) => ({ image: 'redis', container: { args } });
  const mounts = [{ name: 'data', mountPath: '/backup' }];

  it.each([
    ['a Redis with a config file', redis('/etc/redis/redis.conf')],
    [
      'a database whose PVC is elsewhere',
      {
        ...POSTGRES,
        claims: { data: '/srv' },
        container: { args: ['-c', 'a=b'] },
      },
    ],
  ])('is Unknown for %s, until that is stated', (_, options) => {
    expect(stateOf(options)).toBe('unknown');
    expect(
      stateOf({ ...options, metadata: annotated('data-volumes', 'data') }),
    ).toBe('protected');
  });

  it('is trusted if the arguments turn saving on', () => {
    expect(stateOf(redis('/etc/redis/redis.conf', '--appendonly', 'yes'))).toBe(
      'protected',
    );
  });

  it.each(['redis', 'postgres', 'mongo'])(
    'is not Protected if only a sidecar of %s mounts it',
    image => {
      const sidecars = [
        { name: 'sync', image: 'busybox', volumeMounts: mounts },
      ];
      expect(
        stateOf({ image, sidecars, container: { volumeMounts: [] } }),
      ).toBe('unprotected');
    },
  );
});

it('names the data that a member keeps only in memory', () => {
  const fewCopies = [
    { name: 'stream ORDERS', copies: 3, inMemory: true as const },
  ];
  const app: any = withSnapshots(memberInputs([], {}, { fewCopies }));
  app.snapshotSchedule = { state: 'active', status: { state: 'ok' } };
  app.snapshots.items.forEach(
    (it, at) => (it.auto = { claimUid: app.claims[at].uid }),
  );
  expect(protection(app)).toMatchObject({
    state: 'unknown',
    reason: expect.stringContaining('stream ORDERS is only in memory'),
  });
});

it.each(['none', ' Off', 'false'])('takes %j for no backup tool', tool => {
  const app = scheduled(
    { stated: 'storage' },
    { ...POSTGRES, metadata: annotated('snapshots', tool) },
  );
  app.snapshotSchedule = { state: 'off' };
  for (const it of app.snapshots.items)
    Object.assign(it, { set: undefined, auto: undefined });
  expect(protection(app).state).toBe('unprotected');
});

it.each([
  ['postgres:14', 'postgres:14'],
  ['evil.example/postgres:14', 'postgres'],
])('opens a copy of a snapshot that %s wrote in %s', (wrote, image) => {
  const app = scheduled();
  app.claimUsers = [];
  app.snapshots.items[0].images = { [app.pods[0].containers[0].name]: wrote };
  const { steps } = planRepair(app, {
    repair: 'copy-snapshot',
    snapshot: 'first',
  });
  expect((steps[0].action as any).manifest.spec.containers[0].image).toBe(
    image,
  );
});
