import { ANNOTATION_RESTORE_TEST_SCHEDULE } from '@stateful-apps/backstage-plugin-common';
import { APP_PATH } from '@stateful-apps/backstage-plugin-common/internal';
import { readdir, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { BackupDriver } from '../../__testUtils__/BackupDriver';
import { expectDescribed } from '../../__testUtils__/openApi';

jest.setTimeout(200_000);

let stage: BackupDriver;
afterEach(() => stage.stop());

const protection = async () => (await stage.api('')).body.protection;
const tests = async () =>
  (await stage.api('/restore-tests')).body.items.map(it => it.test);
const reads = (state: string) =>
  stage.until(async () => {
    const now = await protection();
    return now?.test?.state === state && !now.test.running && now;
  });

/** Starts a test, and waits for its end. */
async function runTest(request: object) {
  const { status, body } = await stage.api('/restore-tests', request);
  expectDescribed(`POST ${APP_PATH}/restore-tests`, status, body);
  expect(body).toMatchObject({ state: 'running', trigger: 'manual' });
  return stage.until(async () => {
    const { body: test } = await stage.api(`/restore-tests/${body.id}`);
    return test.state !== 'running' && test;
  });
}

async function damage(backupId: string) {
  const files = await readdir(stage.directory, { recursive: true });
  const file = files.find(it => it.endsWith(`${backupId}.snap.age`))!;
  await truncate(join(stage.directory, file), 300);
}

it('tests a scheduled backup once, and a new one after a failure', async () => {
  stage = await BackupDriver.start({
    backups: { schedule: '6h' },
    chain: {
      configure: config => ({
        ...config,
        statefulApps: {
          ...config.statefulApps,
          restoreTests: { unattended: true },
        },
      }),
    },
  });
  await stage.addBackend();
  const { test: first } = await reads('passed');
  expect(first).toMatchObject({ schedule: '7d', last: { engine: 'consul' } });
  expect(Date.parse(first.nextAt)).toBeGreaterThan(stage.now() + 3_600_000);

  await stage.put('key', 'value');
  const { backupId } = await stage.backUp();
  await damage(backupId!);
  expect(await runTest({})).toMatchObject({ state: 'failed', copy: backupId });
  await stage.until(async () => (await tests())[0].trigger === 'retest');
  expect(await reads('passed')).toMatchObject({ state: 'protected' });
  await stage.pass(30_000);
  expect(await tests()).toMatchObject([
    { trigger: 'retest', state: 'passed', counts: { keys: 1 } },
    { trigger: 'manual', state: 'failed', code: 'Damaged' },
    { trigger: 'schedule', state: 'passed' },
  ]);
  expect((await stage.list()).runs).toHaveLength(3);

  stage.annotate(ANNOTATION_RESTORE_TEST_SCHEDULE, 'off');
  await stage.until(async () => !(await protection()).test.nextAt);
});

it("keeps the backup that passed, and counts only the app's own", async () => {
  const retention = { last: 1, daily: 0, weekly: 0 };
  stage = await BackupDriver.start({ backups: { retention } });
  await stage.put('key', 'value');
  expect((await stage.api('/restore-tests', {})).status).toBe(409);
  const { backupId: passed } = await stage.backUp();
  expect((await stage.api('/restore-tests', { ordinal: 0 })).status).toBe(400);

  const { body: file } = await stage.api(`/backups/${passed}/download`);
  const { body: upload } = await stage.api('/backups/upload', file);
  expect((await runTest({ snapshot: upload.id })).state).toBe('passed');
  await stage.pass(10_000);
  expect((await protection()).test.state).toBe('never');

  expect(await runTest({})).toMatchObject({ state: 'passed', copy: passed });
  await stage.backUp();
  const { backupId: newest } = await stage.backUp();
  const taken = async () =>
    (await stage.list()).items.flatMap(it =>
      it.id === upload.id ? [] : it.id,
    );
  await stage.until(async () => (await taken()).length < 3);
  expect(await taken()).toEqual([newest, passed]);

  await damage(newest!);
  await runTest({});
  expect(await reads('failed')).toMatchObject({
    state: 'failing',
    code: 'TestFailed',
    reason: expect.stringContaining(`The last copy that passed is ${passed}`),
  });
});
