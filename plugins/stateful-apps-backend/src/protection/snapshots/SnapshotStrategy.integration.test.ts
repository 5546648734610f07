import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { NO_SNAPSHOT_CRDS } from '@stateful-apps/engine/protection';
import { HOUR, MINUTE, ScheduleRig } from './__testUtils__/ScheduleRig';
import { CLAIMS, Driver, SimulatedApp } from './__testUtils__/SimulatedApp';

jest.setTimeout(60_000);

const FAILED = 'Snapshot of team-0/web on one failed';
const RESOLVED = 'Snapshot problem of team-0/web on one is resolved';
const ONLY_NEWEST = { enabled: true, retention: { last: 1, daily: 0 } };

let rig: ScheduleRig;
afterEach(() => rig.stop());

const titles = () => rig.alerts.map(it => it.title);
const setsOf = (app: SimulatedApp) => [
  ...new Set(app.snapshots.map(it => it.set)),
];

it('takes nothing unless an administrator has enabled snapshots', async () => {
  rig = await ScheduleRig.start({ schedule: '1h' });
  const app = rig.addApp('1h');
  await rig.repeat(2, HOUR);
  expect(rig.requests).toEqual([]);
  expect(rig.protectionOf(app).reason).toContain('snapshots.enabled');
});

it('takes each set once on two backends, a few at a time, and asks nothing for other apps', async () => {
  rig = await ScheduleRig.start();
  const apps = Array.from({ length: 12 }, () => rig.addApp('0 3 * * *'));
  rig.addApp();
  rig.addApp('off');
  await rig.pass(0, 4);
  await rig.pass(17 * HOUR);
  for (const app of apps) {
    expect(setsOf(app)).toEqual(['auto-20270105-1000', 'auto-20270106-0300']);
    expect(rig.protectionOf(app).state).toBe('protected');
  }
  // Two sets of two PVCs, each with a sync and a creation.
  expect(rig.requests).toHaveLength(apps.length * 8);
  expect(rig.mostInFlight).toBeLessThanOrEqual(6);
  expect(titles()).toEqual([]);
});

it('keeps sets an hour apart, without calling them overdue', async () => {
  rig = await ScheduleRig.start();
  const app = rig.addApp('5 min');
  await rig.repeat(8, 10 * MINUTE);
  expect(setsOf(app)).toHaveLength(2);
  expect(titles()).toEqual([]);
});

it.each<[Driver, string]>([
  ['rejects', 'exceeded quota'],
  ['rejects-one', 'exceeded quota'],
  ['never-cuts', 'was not taken within 30 minutes'],
])(
  'alerts once if the storage %s, and once on recovery',
  async (driver, cause) => {
    rig = await ScheduleRig.start(ONLY_NEWEST);
    const app = rig.addApp('1h');
    await rig.pass(0);
    const [good] = setsOf(app);
    app.driver = driver;
    await rig.repeat(10, 21 * MINUTE);
    await rig.restartOne();
    await rig.repeat(3, 21 * MINUTE);
    expect(titles()).toEqual([FAILED]);
    expect(rig.alerts[0].description).toContain(cause);
    expect(rig.protectionOf(app).state).toBe('failing');
    // The good set, the newest partial one, and one that is still open.
    expect(setsOf(app)).toContain(good);
    expect(setsOf(app).length).toBeLessThanOrEqual(3);

    app.driver = 'works';
    await rig.repeat(7, 21 * MINUTE);
    expect(titles()).toEqual([FAILED, RESOLVED]);
    expect(setsOf(app)).toHaveLength(1);
  },
);

it.each(['request', 'response'])(
  'completes a set despite a lost %s',
  async lost => {
    rig = await ScheduleRig.start();
    const app = rig.addApp('1d');
    jest.spyOn(app, 'create').mockImplementationOnce(manifest => {
      if (lost === 'response') app.create(manifest);
      throw new GatewayError('gateway-missing', 'read ECONNRESET');
    });
    await rig.pass(0);
    expect(app.snapshots).toHaveLength(2);
    expect(rig.protectionOf(app).state).toBe('protected');
  },
);

it('starts no set during an upload, until it is a day late', async () => {
  rig = await ScheduleRig.start();
  const app = rig.addApp('2d');
  app.driver = 'uploads';
  await rig.pass(0);
  await rig.repeat(2, 11 * HOUR);
  expect(setsOf(app)).toEqual(['auto-20270105-1000']);
  expect(titles()).toEqual([]);
  await rig.repeat(3, 2 * HOUR);
  expect(setsOf(app)).toEqual([
    'auto-20270105-1000',
    expect.stringContaining('20270106'),
  ]);
  expect(titles()).toEqual([FAILED]);
});

const LACKS: Record<string, (app: SimulatedApp) => void> = {
  'no VolumeSnapshotClass': ({ objects }) => {
    objects.snapshots!.classes = [];
  },
  'no VolumeSnapshot CRDs': ({ objects }) => {
    objects.snapshots = { items: [], unreadable: NO_SNAPSHOT_CRDS };
  },
  'no CSI driver': ({ objects }) => {
    for (const volume of objects.persistentVolumes) delete volume.driver;
  },
};

it.each(Object.keys(LACKS))(
  'alerts about storage with %s only if the app asked for a schedule',
  async lack => {
    rig = await ScheduleRig.start({ enabled: true, schedule: '1h' });
    const [asked, covered] = [rig.addApp('1h'), rig.addApp()];
    rig.apps.forEach(LACKS[lack]);
    await rig.repeat(3, HOUR);
    expect(titles()).toEqual([FAILED]);
    expect(rig.protectionOf(asked).state).toBe('failing');
    expect(rig.protectionOf(covered)).toMatchObject({
      state: 'unprotected',
      reason: expect.stringContaining(lack),
    });
    expect(rig.requests).toEqual([]);
  },
);

it('alerts nobody under the default schedule if unreadable storage never takes a snapshot', async () => {
  rig = await ScheduleRig.start({ enabled: true, schedule: '1h' });
  const app = rig.addApp();
  delete app.objects.snapshots!.classes;
  app.driver = 'never-cuts';
  await rig.repeat(8, 21 * MINUTE);
  expect(rig.protectionOf(app)).toMatchObject({
    state: 'unprotected',
    reason: expect.stringContaining('was not taken'),
  });
  expect(titles()).toEqual([]);
  app.driver = 'works';
  await rig.repeat(5, 21 * MINUTE);
  expect(rig.protectionOf(app)).toMatchObject({
    state: 'unknown',
    reason: expect.stringContaining('unknown which losses they survive'),
  });
});

it('fails the default schedule once another workload mounts a PVC that it saved', async () => {
  rig = await ScheduleRig.start({ enabled: true, schedule: '1h' });
  const app = rig.addApp();
  const { statefulSet } = app.objects;
  statefulSet.claimTemplates = [];
  statefulSet.templateVolumes = [
    { name: 'www', source: 'persistentVolumeClaim', claimName: CLAIMS[0] },
  ];
  await rig.pass(0);
  expect(rig.protectionOf(app).state).toBe('protected');
  app.otherUsers = [{ pod: 'report', claim: CLAIMS[0] }];
  await rig.repeat(2, HOUR);
  expect(rig.protectionOf(app).state).toBe('failing');
});

it('protects an app no longer once the default schedule skips it', async () => {
  rig = await ScheduleRig.start({ enabled: true, schedule: '1h' });
  const [whole, partly] = [rig.addApp(), rig.addApp()];
  await rig.pass(0);
  LACKS['no VolumeSnapshotClass'](whole);
  delete partly.objects.persistentVolumes[1].driver;
  await rig.repeat(2, HOUR);
  for (const app of rig.apps)
    expect(rig.protectionOf(app).state).toBe('unprotected');
  expect(titles()).toEqual([
    'team-0/web on one is no longer protected',
    'team-1/web on one is no longer protected',
  ]);
});

it('waits for the PersistentVolumes, which show whether the storage takes snapshots', async () => {
  rig = await ScheduleRig.start({ enabled: true, schedule: '1h' });
  const { objects } = rig.addApp();
  objects.persistentVolumes = [];
  objects.freshness.find(it => it.resource === 'persistentvolumes')!.state =
    'loading';
  await rig.repeat(2, MINUTE);
  expect(rig.requests).toEqual([]);
});

it('saves the other PVCs while one is lost, and fails the run', async () => {
  rig = await ScheduleRig.start({ enabled: true, schedule: '6h' });
  const app = rig.addApp();
  await rig.pass(0);
  app.loseClaim(CLAIMS[1]);
  await rig.pass(6 * HOUR);
  expect(setsOf(app)).toHaveLength(1);
  await rig.repeat(2, 11 * MINUTE);
  expect(app.snapshots.map(it => it.claim)).toEqual([...CLAIMS, CLAIMS[0]]);
  expect(rig.alerts).toMatchObject([
    { description: expect.stringContaining('PVC www-web-1 has no volume') },
  ]);
});

it('saves a new PVC before the next due time, and a stopped app too', async () => {
  rig = await ScheduleRig.start();
  const app = rig.addApp('7d');
  await rig.pass(0);
  app.replaceClaim(CLAIMS[0], { isRestored: true });
  app.objects.statefulSet.replicas = 0;
  app.objects.pods = [];
  await rig.pass(10 * MINUTE);
  expect(app.snapshots.filter(it => it.isOfStoppedApp)).toHaveLength(2);
});

it('counts no old set for a replica that returns, and saves its PVC', async () => {
  rig = await ScheduleRig.start();
  const app = rig.addApp('7d');
  const { statefulSet, pods } = app.objects;
  await rig.pass(0);
  statefulSet.replicas = 1;
  app.objects.pods = pods.slice(0, 1);
  await rig.pass(7 * 24 * HOUR);
  statefulSet.replicas = 2;
  app.objects.pods = pods;
  await rig.pass(MINUTE);
  expect(rig.protectionOf(app).state).toBe('unknown');
  await rig.pass(10 * MINUTE);
  expect(rig.protectionOf(app).state).toBe('protected');
});

it('makes up for the missed set when a schedule is set again', async () => {
  rig = await ScheduleRig.start();
  const app = rig.addApp('0 3 * * *');
  const pause = async (ms: number) => {
    app.schedule = 'off';
    await rig.pass(ms);
    app.schedule = '0 3 * * *';
    await rig.pass(0);
  };
  await rig.pass(0);
  await pause(2 * HOUR);
  expect(setsOf(app)).toHaveLength(1);
  await pause(30 * 24 * HOUR);
  expect(setsOf(app)).toHaveLength(2);
});

it('keeps the sets from before a lost page, until the page is back', async () => {
  rig = await ScheduleRig.start(ONLY_NEWEST);
  const app = rig.addApp('1h');
  await rig.pass(0);
  const [good] = setsOf(app);
  app.pageStatus = 403;
  await rig.pass(MINUTE);
  await rig.repeat(4, HOUR);
  expect(setsOf(app)).toEqual([good, expect.any(String)]);
  await rig.restartOne();
  await rig.restartOne();
  await rig.repeat(2, HOUR);
  expect(setsOf(app)).toContain(good);
  app.pageStatus = 200;
  await rig.repeat(2, HOUR);
  expect(setsOf(app)).toHaveLength(1);
});

it('shows sets that pile up without an alert, and deletes them once it can', async () => {
  rig = await ScheduleRig.start(ONLY_NEWEST);
  const app = rig.addApp('1h');
  rig.onDelete = () => {
    throw new Error('forbidden');
  };
  await rig.pass(0);
  await rig.repeat(3, HOUR);
  expect(rig.protectionOf(app)).toMatchObject({
    state: 'protected',
    reason: expect.stringContaining('4 scheduled sets exist'),
  });
  rig.onDelete = () => {};
  await rig.pass(HOUR);
  expect(setsOf(app)).toHaveLength(1);
  expect(rig.protectionOf(app).reason).not.toContain('sets exist');
  expect(titles()).toEqual([]);
});

it('continues the series of a StatefulSet that an operation recreates', async () => {
  rig = await ScheduleRig.start(ONLY_NEWEST);
  const app = rig.addApp('1h');
  await rig.pass(0);
  app.recreate({ byOperation: true });
  await rig.pass(HOUR);
  expect(setsOf(app)).toEqual(['auto-20270105-1100']);
});
