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
    it.content = { driver, isRetained: policy === 'Retain' };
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
  expect(notes(app)).toContain('files while it runs');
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

const answers = app => Object.values(protection(app).survives!).join(' ');
const MAYASTOR = 'io.openebs.csi-mayastor';
const PORTWORX = 'pxd.portworx.com';

it.each([
  [{ driver: PORTWORX, volume: { repl: '1' } }, 'yes no no no'],
  [{ driver: PORTWORX, volume: { repl: '3' } }, 'yes yes no no'],
  [{ driver: MAYASTOR }, 'yes no no no'],
  [{ driver: MAYASTOR, stated: 'storage' }, 'yes no no no'],
  [{ driver: MAYASTOR, volume: { repl: '2' } }, 'yes yes no no'],
  [
    { driver: 'driver.longhorn.io', parameters: { type: 'bi' } },
    'yes yes no no',
  ],
  [{ driver: 'zfs.csi.openebs.io', stated: 'node' }, 'yes no no no'],
])('reads the parameters of %j', (storage, expected) => {
  expect(answers(scheduled(storage))).toBe(expected);
});

it.each([
  ['mongo', undefined, 'unknown'],
  ['cassandra', undefined, 'unknown'],
  ['acme/ledger', undefined, 'unknown'],
  ['acme/ledger', ' True ', 'protected'],
  ['acme/ledger', 'false', 'unknown'],
  ['nginx', undefined, 'protected'],
])(
  "judges a copy of %s's live files, stated %j, as %s",
  (image, stated, state) => {
    const app = scheduled(
      { driver: 'nfs.csi.k8s.io' },
      {
        image,
        claims: { data: '/data' },
        metadata: annotated('data-volumes', 'data'),
      },
    );
    if (stated)
      app.statefulSet.annotations['stateful-apps.io/tolerates-file-copy'] =
        stated;
    expect(protection(app).state).toBe(state);
  },
);

it('promises no way back from a lost cluster without the handle of a content', () => {
  const app = scheduled({ driver: 'ebs.csi.aws.com' });
  delete app.snapshots.items[0].content;
  expect(answers(app)).toBe('yes yes no unknown');
});

describe('a class that is changed after a set was taken', () => {
  const take = app =>
    planRepair(app, { repair: 'snapshot-volumes', name: 'next' }).steps.find(
      it => it.action.type === 'take-snapshots',
    )!.action as any;
  function taken(stated: string) {
    const app = scheduled({ driver: 'acme.example', stated });
    const [{ metadata }] = take(app).manifests;
    app.snapshots.items[0].copyLocation = projectObject('volumesnapshots', {
      metadata: { ...metadata, uid: 'next' },
    })!.copyLocation;
    return app;
  }

  it('does not make the set survive more', () => {
    const app = taken('node');
    Object.assign(app.snapshots.classes[0], {
      deletionPolicy: 'Retain',
      copyLocation: 'remote',
    });
    expect(answers(app)).toBe('yes no no no');
    delete app.snapshots.items[0].content;
    expect(answers(app)).toBe('yes no unknown no');
  });

  it('corrects a statement that promised too much', () => {
    const app = taken('remote');
    app.snapshots.classes[0].copyLocation = 'node';
    expect(answers(app)).toBe('yes no no no');
  });

  it('says nothing about the set once it is created again', () => {
    const app = taken('remote');
    Object.assign(app.snapshots.classes[0], {
      copyLocation: 'node',
      creationTimestamp: '2099-01-01T00:00:00Z',
    });
    expect(answers(app)).toBe('yes yes no yes');
    delete app.snapshots.items[0].copyLocation;
    expect(protection(app).code).not.toBe('Covered');
  });

  it("takes the class of the PVC's storage cluster, or the one that the app names", () => {
    const driver = 'rbd.csi.ceph.com';
    const app = scheduled({ driver, volume: { clusterID: 'b' } });
    const classOf = (name: string, clusterID: string) =>
      projectObject('volumesnapshotclasses', {
        metadata: { name, uid: name },
        driver,
        parameters: { clusterID },
      });
    const chosen = () => take(app).manifests[0].spec.volumeSnapshotClassName;
    app.snapshots.classes = [
      { ...classOf('first', 'a'), isDefault: true },
      classOf('second', 'b'),
    ];
    expect(chosen()).toBe('second');
    app.snapshots.classes.push(classOf('third', 'b'));
    const { annotations } = app.statefulSet;
    annotations['stateful-apps.io/snapshot-class'] = ' Third ';
    expect(chosen()).toBe('third');
    annotations['stateful-apps.io/snapshot-class'] = 'first';
    expect(assessApp(app, 1).snapshots!.unavailable).toContain('names no');
  });
});
