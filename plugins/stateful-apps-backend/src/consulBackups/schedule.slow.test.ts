import { ConfigReader } from '@backstage/config';
import { ANNOTATION_BACKUP_SCHEDULE } from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { nextDueAt } from '../lib/schedule';
import { readBackupSettings } from '../protection/settings';

jest.setTimeout(300_000);

const MINUTE = 60_000;
const refused = () => ({
  status: 500,
  headers: {},
  body: Buffer.from('disk on fire'),
});

describe('backup settings', () => {
  const read = (backups, enabled = true) =>
    readBackupSettings(
      new ConfigReader({
        permission: { enabled },
        statefulApps: { backups: { enabled: true, clusters: [], ...backups } },
      }),
    );

  it('are off by default, and without the permission framework', () => {
    expect(readBackupSettings(new ConfigReader({})).disabled).toContain(
      'statefulApps.backups.enabled',
    );
    expect(read({}, false).disabled).toContain('permission.enabled');
  });

  it.each([
    ['@daily', '2026-03-30T00:00:00.000Z'],
    ['*/15 * * * *', '2026-03-29T00:15:00.000Z'],
    [{ cron: '30 2 * * *' }, '2026-03-29T02:30:00.000Z'],
    [{ hours: 1, minutes: 30 }, '2026-03-29T01:30:00.000Z'],
  ])('compute the due time of %j in UTC', (schedule, dueAt) => {
    const { parsed } = read({ schedule }).schedule!;
    expect(nextDueAt(parsed, Date.parse('2026-03-29T00:00:00Z'))).toBe(dueAt);
  });

  it.each(['61 * * * *', '0 0 30 2 *', '0 0 * * x', '*/0 * * * *'])(
    'refuse %s',
    schedule => {
      expect(read({ schedule }).schedule!.parsed).toEqual({
        type: 'invalid',
        error: expect.stringContaining('not a valid cron expression'),
      });
    },
  );

  it('schedule rehearsals only with the opt-in', () => {
    const settings = read({ rehearsal: { schedule: '1d' } });
    expect(settings.rehearsalSchedule).toBeUndefined();
    expect(settings.warnings).toEqual([expect.stringContaining('unattended')]);
  });
});

describe('scheduled backups', () => {
  let stage: BackupDriver;
  afterEach(() => stage.stop());

  const runs = async () => (await stage.list()).runs;
  const succeeded = (count: number) =>
    stage.until(async () => {
      const all = await runs();
      const done = all.filter(({ state }) => state === 'succeeded');
      return done.length >= count && all;
    });
  const advice = async () =>
    JSON.stringify((await stage.api('/advice')).body.items).includes(
      'NoBackup',
    );
  const titles = () =>
    stage.notifications
      .filter(({ payload }) => payload.topic === 'backup')
      .map(({ payload }) => payload.title);

  it('run every six hours by default', async () => {
    stage = await BackupDriver.start({ backups: { schedule: undefined } });
    expect(await succeeded(1)).toMatchObject([{ trigger: 'schedule' }]);
    expect((await stage.list()).schedule?.text).toBe('6h');
    await stage.pass(10_000);
    const { schedule } = (await stage.api('')).body.protection;
    expect(schedule).toMatchObject({ text: '6h', intervalSeconds: 6 * 3600 });
    const hours = (Date.parse(schedule.nextAt) - stage.now()) / 3_600_000;
    expect(hours).toBeCloseTo(6, 1);
    expect((await stage.api('/timeline')).body.scheduledRuns).toMatchObject([
      { state: 'succeeded' },
    ]);
  });

  it('run once per due time on two backends, and apply retention', async () => {
    stage = await BackupDriver.start({
      backups: { retention: { last: 2, daily: 0, weekly: 0 } },
    });
    const second = await stage.addBackend();
    expect(await advice()).toBe(true);
    stage.annotate(ANNOTATION_BACKUP_SCHEDULE, ' * * * * *\n');
    const soon = new Date(stage.now() + 15_000).toISOString();
    const all = await succeeded(3);
    // The oldest run started at once, and not at a due time.
    const minutes = all.slice(0, -1).map(it => it.startedAt.slice(0, 16));
    expect(new Set(minutes).size).toBe(minutes.length);
    expect(all.at(-1)!.startedAt < soon).toBe(true);
    expect(all.every(({ trigger }) => trigger === 'schedule')).toBe(true);
    expect(await advice()).toBe(false);
    expect((await stage.list()).schedule).toEqual({
      text: '* * * * *',
      source: 'annotation',
      nextAt: expect.stringMatching(/:00\.000Z$/),
    });

    stage.annotate(ANNOTATION_BACKUP_SCHEDULE, 'off');
    const { items } = await stage.until(async () => {
      const view = await stage.list();
      const isIdle = view.runs.every(({ state }) => state !== 'running');
      return (
        !view.schedule?.nextAt && isIdle && view.items.length === 2 && view
      );
    });
    const showsNewest = backend =>
      stage.until(async () => {
        const { body } = await stage.api('', undefined, { backend });
        return body.backup?.lastAt === items[0].createdAt;
      });
    await showsNewest(stage.backends[0]);
    await showsNewest(second);
    const count = (await runs()).length;
    await stage.pass(2 * MINUTE, 1000);
    expect(await runs()).toHaveLength(count);
  });

  it('retry with backoff, prune nothing, and notify the owner once', async () => {
    stage = await BackupDriver.start({
      prepare: ({ world }) => {
        world.store.delete('statefulsets', 'course', 'consul-persistent');
      },
      backups: {
        schedule: '1 min',
        retention: { last: 1, daily: 0, weekly: 0 },
      },
    });
    await stage.addBackend();
    await succeeded(1);
    stage.onSnapshot = refused;
    const failed = async () =>
      (await runs()).filter(({ state }) => state === 'failed').reverse();
    await stage.until(async () => (await failed()).length > 0);
    const { items } = await stage.list();
    await stage.until(async () => (await failed()).length >= 3);
    const [first, second, third] = await failed();
    const gap = (a, b) => Date.parse(b.startedAt) - Date.parse(a.finishedAt);
    expect(gap(first, second)).toBeGreaterThanOrEqual(30_000);
    expect(gap(second, third)).toBeGreaterThanOrEqual(MINUTE);
    expect((await stage.list()).items).toEqual(items);
    expect((await stage.api('')).body.backup.state).toBe('failed');
    await stage.until(() => titles().length > 0);
    expect(stage.notifications.at(-1)).toMatchObject({
      recipients: { entityRef: ['component:default/consul'] },
      payload: { description: expect.stringContaining('disk on fire') },
    });

    stage.onSnapshot = undefined;
    await stage.until(() => titles().length > 1);
    expect(titles()).toEqual([
      'Backup of course/consul on practice failed',
      'Backup problem of course/consul on practice is resolved',
    ]);
  });

  it('run by default under an invalid schedule, which the owner hears of', async () => {
    stage = await BackupDriver.start();
    stage.annotate(ANNOTATION_BACKUP_SCHEDULE, 'sometimes');
    await stage.until(() => titles().length > 0);
    const { schedule, status } = await stage.list();
    expect(schedule?.error).toContain('"sometimes" is not a schedule');
    expect(status.state).toBe('overdue');
    expect(titles()).toEqual([
      'The backup schedule of course/consul on practice is invalid',
    ]);
    expect(await succeeded(1)).toMatchObject([{ trigger: 'schedule' }]);
    expect(await advice()).toBe(true);
  });

  it.each(['schedule', 'manual'])(
    'fail and retry a %s run whose backend was killed',
    async trigger => {
      stage = await BackupDriver.start();
      const [victim] = stage.backends;
      let isRequested = false;
      stage.onSnapshot = () => {
        isRequested = true;
        return new Promise(() => {});
      };
      if (trigger === 'manual') await stage.api('/backups', {});
      else stage.annotate(ANNOTATION_BACKUP_SCHEDULE, '1h');
      await stage.until(() => isRequested);
      await stage.addBackend();
      // A run that is slow but alive is left alone.
      await stage.pass(2 * MINUTE, 500);
      expect(await runs()).toMatchObject([{ state: 'running' }]);

      victim.kill();
      stage.onSnapshot = undefined;
      try {
        expect(await succeeded(1)).toMatchObject([
          { trigger, state: 'succeeded' },
          { trigger, state: 'failed', error: expect.stringMatching(/stopped/) },
        ]);
        expect((await stage.list()).items).toHaveLength(1);
      } finally {
        await victim.stop();
      }
    },
  );

  it('rehearse the newest backup if that is allowed', async () => {
    const rehearsal = { schedule: '1m', unattended: true };
    stage = await BackupDriver.start({ backups: { rehearsal } });
    await stage.backUp();
    const result = await stage.until(async () => {
      const [{ rehearsal: latest }] = (await stage.list()).items;
      return latest?.state !== 'running' && latest;
    });
    expect(result.state).toBe('passed');
    expect(result.startedBy).toBeUndefined();
    expect(stage.audited).toContainEqual(
      expect.objectContaining({ actionType: 'rehearse', trigger: 'schedule' }),
    );
    const tried = await stage.until(
      async () => (await stage.api('')).body.protection.lastRestore,
    );
    expect(tried.kind).toBe('rehearsal');
  });
});
