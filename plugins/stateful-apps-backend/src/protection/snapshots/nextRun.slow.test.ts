import { HOUR, MINUTE, ScheduleRig } from './__testUtils__/ScheduleRig';
import { CLAIMS, SimulatedApp } from './__testUtils__/SimulatedApp';

jest.setTimeout(120_000);

let rig: ScheduleRig;
beforeEach(async () => {
  rig = await ScheduleRig.start();
});
afterEach(() => rig.stop());

const creations = () =>
  rig.requests.filter(it => it.startsWith('create')).length;

/** Checks that the next set starts at the time that is shown, and returns the wait. */
async function awaitNextRun(app: SimulatedApp): Promise<number> {
  const waitMs =
    Date.parse(rig.protectionOf(app).schedule!.nextAt!) - rig.clock.now();
  const before = creations();
  await rig.pass(waitMs - 30_000);
  expect(creations()).toBe(before);
  await rig.pass(15_000);
  expect(creations()).toBeGreaterThan(before);
  return waitMs;
}

it.each([
  ['5m', 1],
  ['*/5 * * * *', 1],
  ['24h', 24],
  ['0 3 * * 1-5', 72],
  ['90d', 90 * 24],
])('shows the interval and the next run of %s', async (text, hours) => {
  const app = rig.addApp(text);
  await rig.pass(0, 4);
  expect(rig.protectionOf(app)).toMatchObject({
    state: 'protected',
    newestAt: app.snapshots[0].takenAt,
    schedule: { text, intervalSeconds: hours * 3600 },
  });
  expect(await awaitNextRun(app)).toBeLessThanOrEqual(hours * HOUR);
});

it.each<[string, (app: SimulatedApp) => void]>([
  [
    'its only set is deleted',
    app => app.snapshots.forEach(it => app.remove(it.uid)),
  ],
  ['a restore', app => app.replaceClaim(CLAIMS[1], { isRestored: true })],
])('shows when the next set starts after %s', async (_, change) => {
  const app = rig.addApp('24h');
  await rig.pass(0, 4);
  change(app);
  await rig.pass(MINUTE);
  expect(rig.protectionOf(app)).toMatchObject({
    state: 'unknown',
    reason: expect.stringMatching(/starts at 2027-01-05T10:10:[\d.]+Z\.$/),
  });
  expect(await awaitNextRun(app)).toBeLessThan(10 * MINUTE);
  await rig.pass(MINUTE);
  expect(rig.protectionOf(app).state).toBe('protected');
});

it('calls a set running until it is ready, and lists how each run ended', async () => {
  const app = rig.addApp('24h');
  const states = async () =>
    (await rig.scheduledRunsOf(app)).map(it => it.state);
  app.driver = 'uploads';
  await rig.repeat(2, 2 * MINUTE);
  const { reason, schedule } = rig.protectionOf(app);
  expect(reason).toContain('has not finished yet');
  expect(schedule).toEqual({
    text: '24h',
    intervalSeconds: 86_400,
    isRunning: true,
  });
  expect(await states()).toEqual(['running']);
  app.finishUploads();
  await rig.pass(2 * MINUTE);
  app.driver = 'rejects';
  await rig.pass(24 * HOUR);
  expect(rig.protectionOf(app).schedule?.isRunning).toBeUndefined();
  expect(await states()).toEqual(['failed', 'succeeded']);
});

it('shows when a run that could not start is retried', async () => {
  const app = rig.addApp('24h');
  await rig.pass(0, 4);
  app.isStale = true;
  await rig.pass(24 * HOUR + 11 * MINUTE);
  await rig.repeat(4, 11 * MINUTE);
  const { state, schedule } = rig.protectionOf(app);
  expect(state).not.toBe('protected');
  expect(Date.parse(schedule!.nextAt!)).toBeGreaterThan(rig.clock.now());
});

it('waits for the next minute if an earlier StatefulSet has a set of this one', async () => {
  const app = rig.addApp('24h');
  await rig.pass(0, 4);
  const before = creations();
  app.recreate({ byOperation: false });
  await rig.pass(0, 4);
  expect(creations()).toBe(before);
  await rig.pass(MINUTE, 4);
  expect(creations()).toBe(2 * before);
  expect(rig.protectionOf(app).state).toBe('protected');
});
