import {
  ANNOTATION_BACKUP_SCHEDULE,
  ANNOTATION_RESTORE_TEST_SCHEDULE,
} from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../../__testUtils__/BackupDriver';

jest.setTimeout(120_000);

let driver: BackupDriver;
afterAll(() => driver.stop());

it('protects an app by changing only its annotation', async () => {
  driver = await BackupDriver.start({
    set: 'web',
    snapshots: true,
    chain: {
      configure: config => {
        config.statefulApps.snapshots = { enabled: true };
        return config;
      },
    },
  });
  const set = () => driver.world.store.get('statefulsets', 'course', 'web')!;
  const before = set();
  const schedule = '0 3 * * *';
  const run = await driver.repair({ repair: 'set-schedule', schedule });
  expect(run).toMatchObject({
    state: 'done',
    why: expect.stringContaining(schedule),
  });
  expect(run.plan.risks).toBeUndefined();
  expect(set().spec).toEqual(before.spec);
  expect(set().metadata.annotations).toEqual({
    ...before.metadata.annotations,
    [ANNOTATION_BACKUP_SCHEDULE]: schedule,
  });
  await driver.until(
    async () => (await driver.api('')).body.protection.state === 'protected',
  );

  await driver.repair({
    repair: 'set-schedule',
    schedule: 'off',
    scheduleOf: 'restore-tests',
  });
  expect(set().metadata.annotations).toMatchObject({
    [ANNOTATION_BACKUP_SCHEDULE]: schedule,
    [ANNOTATION_RESTORE_TEST_SCHEDULE]: 'off',
  });
});
