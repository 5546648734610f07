import { HOUR, MINUTE, ScheduleRig } from './__testUtils__/ScheduleRig';

jest.setTimeout(120_000);

let rig: ScheduleRig;
beforeEach(async () => {
  rig = await ScheduleRig.start({
    enabled: true,
    retention: { last: 2, daily: 0 },
  });
});
afterEach(() => rig.stop());

const setsOf = app => [...new Set(app.snapshots.map(it => it.set))];

it('is not Protected by an old set once the newest is deleted, and takes another', async () => {
  const app = rig.addApp('24h');
  await rig.repeat(3, 24 * HOUR);
  await rig.pass(4 * HOUR);
  app.driver = 'uploads';
  for (const { uid } of app.snapshots.slice(-2)) app.remove(uid);
  await rig.pass(2 * MINUTE);
  expect(rig.protectionOf(app)).toMatchObject({
    state: 'unknown',
    isPending: true,
  });
  app.finishUploads();
  await rig.pass(2 * MINUTE);
  expect(rig.protectionOf(app).state).toBe('protected');
  expect(rig.alerts).toEqual([]);
});

it('is not Protected by an old set when a schedule is turned on', async () => {
  const app = rig.addApp('24h');
  await rig.pass(0);
  app.schedule = 'off';
  await rig.pass(90 * 24 * HOUR);
  [app.schedule, app.driver] = ['24h', 'never-cuts'];
  await rig.pass(0);
  expect(rig.protectionOf(app).state).toBe('unknown');
});

it('retries within minutes, and sends one digest only if the failure lasts', async () => {
  const apps = Array.from({ length: 6 }, () => rig.addApp('24h'));
  const fail = async (minutes: number) => {
    for (const app of apps) app.driver = 'rejects';
    await rig.pass(24 * HOUR);
    await rig.repeat(minutes, MINUTE);
    for (const app of apps) app.driver = 'works';
  };
  await rig.pass(0);
  await fail(1);
  await rig.repeat(3, MINUTE);
  expect(apps.map(it => rig.protectionOf(it).state)).toEqual(
    apps.map(() => 'protected'),
  );
  expect(rig.alerts).toEqual([]);
  rig.requests.length = 0;
  await fail(20);
  expect(rig.alerts.map(it => it.title)).toEqual(['Your apps have 6 problems']);
  // Six apps with two PVCs each, and a pause that doubles.
  expect(
    rig.requests.filter(it => it.startsWith('create')).length,
  ).toBeLessThanOrEqual(12 * 5);
});

it('takes a set as soon as its Terminating PVCs are rescued', async () => {
  const app = rig.addApp('24h');
  await rig.pass(0);
  for (const it of app.objects.claims)
    it.deletionTimestamp = '2027-01-05T10:00:00Z';
  await rig.pass(24 * HOUR);
  await rig.repeat(8, 10 * MINUTE);
  expect(rig.protectionOf(app).state).toBe('failing');
  for (const it of app.objects.claims) delete it.deletionTimestamp;
  await rig.pass(MINUTE, 5);
  expect(rig.protectionOf(app).state).toBe('protected');
});

it('keeps and names the last set of the healthy app', async () => {
  const app = rig.addApp('1h');
  await rig.pass(0);
  const [good] = setsOf(app);
  app.isCrashing = true;
  await rig.repeat(5, HOUR);
  expect(setsOf(app)).toHaveLength(3);
  expect(rig.protectionOf(app).reason).toContain(
    `The set ${good} is the last one from before`,
  );
  app.isCrashing = false;
  await rig.repeat(2, HOUR);
  expect(setsOf(app)).not.toContain(good);
});

it('deletes no snapshot that its driver is still taking', async () => {
  const app = rig.addApp('24h');
  app.driver = 'is-silent';
  await rig.pass(0);
  await rig.repeat(3, HOUR);
  expect(rig.protectionOf(app).state).toBe('unknown');
  await rig.pass(24 * HOUR);
  expect(rig.protectionOf(app).state).toBe('failing');
  expect(rig.requests.filter(it => it.startsWith('delete'))).toEqual([]);
});

it('takes daily sets under an invalid schedule, and deletes none', async () => {
  const app = rig.addApp('daily');
  await rig.repeat(4, 24 * HOUR);
  expect(setsOf(app)).toHaveLength(4);
  expect(rig.protectionOf(app).state).toBe('failing');
  expect(rig.alerts.map(it => it.title)).toEqual([
    'The snapshot schedule of team-0/web on one is invalid',
  ]);
});

it('goes on saving on a copy of the database, but deletes only after its adoption', async () => {
  const app = rig.addApp('1h');
  const move = async (baseUrl: string, adopts?: string) => {
    Object.assign(rig, { baseUrl, adopts });
    await rig.restartOne();
    await rig.restartOne();
    await rig.repeat(3, HOUR);
    return setsOf(app).length;
  };
  expect(await move('https://Backstage.example/')).toBe(2);
  expect(await move('https://new.example')).toBe(5);
  expect(await move('https://new.example', 'https://backstage.example')).toBe(
    2,
  );
  expect(
    await move('https://staging.example', 'https://backstage.example'),
  ).toBe(5);
});
