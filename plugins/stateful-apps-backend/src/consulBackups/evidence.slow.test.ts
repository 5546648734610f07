import { generateIdentity } from 'age-encryption';
import * as fc from 'fast-check';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { BackupDriver } from '../__testUtils__/BackupDriver';

jest.setTimeout(300_000);

let stage: BackupDriver;
afterEach(() => stage.stop());

const protection = async () => (await stage.api('')).body.protection;
const alerts = () =>
  stage.notifications.filter(it =>
    /consul on practice are gone or unreadable$/.test(it.payload.title),
  );

it('is Protected only by a backup that opens, and reports those that do not', async () => {
  const backups: Record<string, unknown> = { schedule: '6h' };
  const events = {
    'lose the store': () => {
      for (const it of readdirSync(stage.directory))
        rmSync(join(stage.directory, it), { recursive: true });
    },
    'replace the key': async () => {
      backups.keys = [await generateIdentity()];
    },
    'only restart': () => {},
  };
  const names = Object.keys(events);
  const [order] = await fc.sample(
    fc.shuffledSubarray(names, { minLength: names.length }),
    1,
  );
  stage = await BackupDriver.start({ backups });
  const isProtected = async () => (await protection())?.state === 'protected';
  await stage.until(isProtected);
  for (const event of order) {
    const told = alerts().length;
    for (const backend of stage.backends) await backend.stop();
    await events[event]();
    const isLost = event !== 'only restart';
    // No new backup can replace the lost ones yet.
    stage.onSnapshot = () => Promise.reject(new Error('Not now.'));
    await stage.addBackend();
    await stage.until(
      async () =>
        (await protection())?.state === (isLost ? 'failing' : 'protected'),
    );
    await stage.until(() => alerts().length === told + Number(isLost));

    stage.onSnapshot = undefined;
    await stage.until(isProtected);
    const [newest] = (await stage.list()).items;
    expect((await stage.api(`/backups/${newest.id}/download`)).status).toBe(
      200,
    );
  }
  expect(alerts()).toHaveLength(2);
});

it('sends one alert for an outage, although backups fall due meanwhile', async () => {
  stage = await BackupDriver.start({ backups: { schedule: '1 min' } });
  await stage.killPods(1, 2);
  await stage.verdict('QuorumLost');
  await stage.pass(4 * 60_000, 2000);
  expect(stage.notifications.map(it => it.payload.topic)).toEqual(['verdict']);
});

it('prunes no backup on a copy of the database', async () => {
  const retention = { last: 1, daily: 0, weekly: 0 };
  stage = await BackupDriver.start({ backups: { retention } });
  await stage
    .knex('installation')
    .update({ base_url: 'https://production.example' });
  await stage.backends[0].stop();
  await stage.addBackend();
  await stage.verdict('Healthy');
  for (let count = 0; count < 3; count += 1) await stage.backUp();
  expect((await stage.list()).items).toHaveLength(3);
});

it('takes backups, but reads Unknown, if the location of the store is invalid', async () => {
  const backups: Record<string, unknown> = {};
  stage = await BackupDriver.start({ backups });
  await stage.backends[0].stop();
  backups.schedule = '6h';
  backups.store = { directory: stage.directory, copyLocation: 'elsewhere' };
  const { url } = await stage.addBackend();
  await stage.until(async () =>
    /backups\.store\.copyLocation/.test((await protection())?.reason),
  );
  expect((await protection()).state).toBe('unknown');
  expect((await stage.list()).items).toHaveLength(1);
  const { checks } = await stage.during(
    fetch(`${url}/setup/check`, { method: 'POST' }).then(it => it.json()),
  );
  expect(checks.find(it => it.id === 'backup-store')).toMatchObject({
    status: 'warning',
    message: expect.stringContaining('copyLocation is "elsewhere"'),
  });
});
