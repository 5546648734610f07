import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { withClusters } from '../__testUtils__/withClusters';

jest.setTimeout(300_000);

let stage: BackupDriver;
let configure;
let backupId: string;

beforeEach(async () => {
  configure = config => config;
  stage = await BackupDriver.start({
    backups: { retention: { last: 1, daily: 0, weekly: 0 } },
    chain: { configure: config => configure(config) },
  });
  for (let i = 0; i < 30; i++) await stage.put(`key-${i}`, 'data');
  ({ backupId } = await stage.backUp());
});
afterEach(() => stage.stop());

async function rename(settings = {}, otherUrls = {}) {
  configure = config => {
    Object.assign(config.statefulApps, settings);
    return withClusters(config, { renamed: stage.cluster.url, ...otherUrls }, [
      'renamed',
    ]);
  };
  await stage.backends[0].stop();
  stage.clusterName = 'renamed';
  await stage.addBackend();
  await stage.verdict('Healthy');
}

const ids = async (query = '') =>
  (await stage.api(`/backups${query}`)).body.items.map(it => it.id);

it('offers, restores and keeps a backup from before the rename', async () => {
  await rename();
  expect(await ids('?deleted=true')).toEqual([]);
  stage.policy = name => ({
    result: name.endsWith('download') ? 'DENY' : 'ALLOW',
  });
  await stage.until(async () => (await stage.api('')).body.backup?.lastAt);
  await stage.killPods(0, 1, 2);
  await stage.verdict('RecreatedEmpty');
  // The cluster ID can follow the leader by one probe.
  await stage.pass(15_000);
  const { verdict } = await stage.verdict('RecreatedEmpty');
  expect(verdict.next?.sentence).toBe('Restore a backup, or accept the loss.');
  expect((await stage.list()).recovery?.backupId).toBe(backupId);
  const run = await stage.repair({ repair: 'restore', backup: backupId });
  expect(run.state).toBe('done');
  await stage.backUp();
  expect((await stage.list()).items[0].counts?.keys).toBe(30);
  expect(
    await readdir(join(stage.directory, 'practice/course/consul')),
  ).toHaveLength(2);
});

it('prunes only under the new name', async () => {
  await rename();
  await stage.backUp();
  const newest = await stage.backUp();
  expect(await ids()).toEqual([newest.backupId, backupId]);
});

it('takes no backup from a configured cluster, or from another StatefulSet', async () => {
  await rename({ ownership: { namespaces: { 'practice/lab': 'shop' } } });
  expect(await ids()).toEqual([]);
  await rename(
    { watch: { clusters: [{ name: 'renamed' }] } },
    { practice: stage.cluster.url },
  );
  expect(await ids()).toEqual([]);

  await rename();
  const { manifest } = await stage.knex('backups').first();
  await stage.knex('backups').update({
    manifest: JSON.stringify({ ...JSON.parse(manifest), setUid: 'other' }),
  });
  expect(await ids()).toEqual([]);
  expect(await ids('?deleted=true')).toEqual([backupId]);
});

it('warns of a pruned backup after a dump of the database is loaded', async () => {
  const dump = await stage.knex('backups');
  const newer = await stage.backUp();
  await stage.backends[0].stop();
  await stage.knex('backups').delete();
  await stage.knex('backups').insert(dump);
  await stage.addBackend();
  await stage.until(async () =>
    (await stage.list()).warnings
      .join()
      .includes('the file is missing from the store'),
  );
  expect(await ids()).toEqual([newer.backupId]);
});
