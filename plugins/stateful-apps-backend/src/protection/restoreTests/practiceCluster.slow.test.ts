import {
  ANNOTATION_BACKUP_SCHEDULE,
  RestoreTestStatus,
} from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../../__testUtils__/BackupDriver';

jest.setTimeout(180_000);

let driver: BackupDriver;
afterAll(() => driver.stop());

async function exec(script: string): Promise<void> {
  const typed = driver.type(
    `kubectl -n course exec web-0 -- sh -c '${script}'`,
  );
  expect(await driver.during(typed)).toMatchObject({ code: 0 });
}

const testIs = (state: string) =>
  driver.until<RestoreTestStatus>(async () => {
    const test = (await driver.api('')).body.protection?.test;
    return test?.state === state && test;
  }, 300_000);

it("tests a scheduled app on the practice cluster, and reads its snapshots' own files", async () => {
  driver = await BackupDriver.start({
    set: 'web',
    snapshots: true,
    chain: {
      configure: config => {
        config.statefulApps.snapshots = { enabled: true };
        config.statefulApps.restoreTests = { unattended: true };
        return config;
      },
    },
  });
  await exec(
    'cd /usr/share/nginx/html; printf 123 > index.html; printf 4567 > more',
  );
  driver.annotate(ANNOTATION_BACKUP_SCHEDULE, '6h');

  await testIs('readable');
  const tests = (await driver.api('/restore-tests')).body.items.map(
    it => it.test,
  );
  expect(tests.map(it => it.ordinal).sort()).toEqual([0, 1]);
  const first = tests.find(it => it.ordinal === 0);
  expect(first).toMatchObject({
    state: 'passed',
    trigger: 'schedule',
    counts: { files: 2, bytes: 7 },
  });
  const { body } = await driver.api(`/restore-tests/${first.id}/log`);
  expect(body.log).toContain('files=2 bytes=7');
  const names = (resource: string) =>
    driver.world.store.list(resource, 'course').map(it => it.metadata.name);
  await driver.until(
    () =>
      ![...names('pods'), ...names('persistentvolumeclaims')].some(it =>
        it.includes('-test-'),
      ),
    60_000,
  );

  await exec('rm /usr/share/nginx/html/*');
  await driver.repair({ repair: 'snapshot-volumes', name: 'empty' });
  const started = await driver.api('/restore-tests', {
    snapshot: 'empty',
    ordinal: 0,
  });
  expect(started.status).toBe(202);
  expect(await testIs('failed')).toMatchObject({
    isAcceptable: true,
    last: { code: 'Emptied' },
  });
});
