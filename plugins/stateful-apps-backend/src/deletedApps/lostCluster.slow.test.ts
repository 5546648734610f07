import { AuthorizeResult } from '@backstage/plugin-permission-common';
import {
  AppListView,
  LeftoverClaimsView,
  SnapshotsView,
} from '@stateful-apps/backstage-plugin-common';
import { BackupDriver } from '../__testUtils__/BackupDriver';
import { withClusters } from '../__testUtils__/withClusters';
import { GatewayClient } from '../gateway/GatewayClient';

jest.setTimeout(300_000);

const OWNER = 'stateful-apps.io/expected-owner';
const SHOP = 'user:default/shop';
const OTHER = 'user:default/other';
const CONTENTS = 'volumesnapshotcontents';
const FILE = '/usr/share/nginx/html/saved.html';
const LONG_MS = 150_000;

let driver: BackupDriver;
let clusters: string[];
let saved: any;

afterEach(async () => {
  jest.restoreAllMocks();
  await driver.stop();
});

async function start(set: string, location = 'remote'): Promise<void> {
  clusters = ['practice'];
  let url: () => string;
  driver = await BackupDriver.start({
    set,
    data: 'claim',
    snapshots: true,
    entities: [
      {
        apiVersion: 'backstage.io/v1alpha1',
        kind: 'Component',
        metadata: {
          name: 'shop',
          annotations: { 'stateful-apps.io/statefulset': `course/${set}` },
        },
      },
    ],
    chain: {
      configure: config =>
        withClusters(
          config,
          Object.fromEntries(clusters.map(it => [it, url()])),
        ),
    },
    prepare: stage => {
      url = () => stage.cluster.url;
      const { store } = stage.world;
      for (const { metadata } of store.list('statefulsets', 'course'))
        if (metadata.name !== set)
          store.delete('statefulsets', 'course', metadata.name);
      stage.annotate(OWNER, SHOP);
      for (const { metadata } of store.list('volumesnapshotclasses'))
        store.update('volumesnapshotclasses', undefined, metadata.name, it => {
          it.metadata.annotations = {
            ...it.metadata.annotations,
            'stateful-apps.io/copy-location': location,
          };
        });
    },
  });
  saved = driver.world.store.get('statefulsets', 'course', set);
}

async function sh(script: string): Promise<string> {
  const { stdout } = await driver.during(
    driver.world.runtime.exec('course', 'web-1', {
      command: ['sh', '-c', script],
    }),
  );
  return Buffer.from(stdout).toString();
}

async function startWithSet(location?: string): Promise<void> {
  await start('web', location);
  await sh(`echo precious > ${FILE}`);
  await driver.repair({ repair: 'snapshot-volumes', name: 'first' });
  await driver.pass(5_000);
}

/** No backend sees every object go. The storage keeps the snapshots, as if no controller had run. */
async function loseCluster(): Promise<void> {
  const { store } = driver.world;
  await driver.backends[0].stop();
  const names = store.list(CONTENTS).map(it => it.metadata.name);
  for (const name of names)
    store.update(CONTENTS, undefined, name, draft => {
      draft.spec.deletionPolicy = 'Retain';
    });
  store.delete('namespaces', undefined, 'course');
  await driver.pass(60_000, 1_000);
  for (const name of names) store.delete(CONTENTS, undefined, name);
  for (const { metadata, ...rest } of store.list('storageclasses')) {
    const { name, annotations } = metadata;
    store.delete('storageclasses', undefined, name);
    store.create('storageclasses', {
      ...rest,
      metadata: { name, annotations },
    });
  }
  store.create('namespaces', { metadata: { name: 'course' } } as any);
  await driver.pass(5_000);
}

async function connect(...names: string[]): Promise<void> {
  clusters = names;
  [driver.clusterName] = names;
  await driver.addBackend();
  await driver.pass(20_000);
}

function recreate(owner: string): void {
  const { name, namespace, labels } = saved.metadata;
  driver.world.store.create('statefulsets', {
    metadata: { name, namespace, labels, annotations: { [OWNER]: owner } },
    spec: saved.spec,
  } as any);
}

/** Creates the objects that the printed commands apply. */
function runImport(command: string): void {
  for (const [, json] of command.matchAll(/printf %s '(.+)' \|/g)) {
    const object = JSON.parse(json);
    driver.world.store.create(`${object.kind.toLowerCase()}s`, object);
  }
}

function get<T>(path: string): Promise<T> {
  const url = `${driver.backends[0].url}${path}`;
  return driver.during(fetch(url).then(it => it.json()));
}
const fleet = () => get<LeftoverClaimsView>('/leftover-claims');
const page = () =>
  get<LeftoverClaimsView>(
    `/leftover-claims?cluster=practice&namespace=course&name=${driver.set}`,
  );
const tab = () => get<AppListView>('/apps?entityRef=component:default/shop');
const snapshots = async (): Promise<SnapshotsView | undefined> =>
  (await driver.api('')).body.snapshots;
const stored = () =>
  driver.knex('snapshot_owners').whereNotNull('remote').pluck('uid');
const deletions = () =>
  driver.notifications.filter(it => it.payload.topic === 'deletion');

function readAs(owner: string): void {
  driver.policy = () => ({
    result: AuthorizeResult.CONDITIONAL,
    pluginId: 'stateful-apps',
    resourceType: 'stateful-app',
    conditions: {
      rule: 'IS_ENTITY_OWNER',
      resourceType: 'stateful-app',
      params: { claims: [owner] },
    },
  });
}

it('leads the owners from a removed cluster to its sets, and only they restore them elsewhere', async () => {
  await startWithSet();
  await loseCluster();
  await connect('new');
  await driver.pass(LONG_MS, 1_000);
  expect(deletions()).toEqual([]);

  readAs(OTHER);
  for (const view of [await page(), await fleet(), await tab()])
    expect(view.lost).toBeUndefined();
  readAs(SHOP);
  const { lost, deleted } = await page();
  expect(deleted).toBeUndefined();
  expect(lost).toMatchObject([
    {
      reason: 'unlisted',
      retained: { items: [{ name: 'first', isRecorded: true }] },
    },
  ]);
  expect((await fleet()).lost).toEqual(lost);
  expect((await tab()).lost).toEqual(lost);

  driver.policy = () => ({ result: AuthorizeResult.ALLOW });
  recreate(OTHER);
  await driver.pass(60_000, 500);
  expect(await snapshots()).not.toHaveProperty('retained');
  runImport(lost![0].retained!.items[0].command);
  await driver.pass(10_000);
  const foreign = async () =>
    (await snapshots())!.items.map(it => it.isForeign);
  expect(await foreign()).toEqual([true, true]);
  driver.annotate(OWNER, SHOP);
  await driver.pass(5_000);
  expect(await foreign()).toEqual([undefined, undefined]);
  await driver.repair({ repair: 'restore-volumes', snapshot: 'first' });
  expect(await sh(`cat ${FILE}`)).toBe('precious\n');
});

it('lists the sets while the cluster is unreachable, also after a restart', async () => {
  await startWithSet();
  expect((await page()).lost).toBeUndefined();
  jest
    .spyOn(GatewayClient.prototype, 'list')
    .mockRejectedValue(new Error('No route.'));
  const watch = jest.spyOn(GatewayClient.prototype, 'watch');
  watch.mockImplementation(() => {
    throw new Error('No route.');
  });
  const lost = await driver.until(async () => (await page()).lost);
  expect(lost).toMatchObject([
    { reason: 'unreachable', retained: { items: [{ name: 'first' }] } },
  ]);
  const { notLive } = (await driver.api('')).body;
  expect(notLive).toContainEqual(
    expect.objectContaining({ resource: 'statefulsets' }),
  );
  // The tab still has the app's board, which shows them.
  expect((await tab()).lost).toBeUndefined();

  await driver.backends[0].stop();
  await connect('practice');
  await driver.pass(LONG_MS, 1_000);
  expect((await tab()).lost).toEqual(lost);
  expect(deletions()).toEqual([]);
});

it('lists the sets after the cluster is rebuilt under its name, also on the recreated app', async () => {
  await startWithSet();
  await loseCluster();
  await connect('practice');
  await driver.pass(LONG_MS, 1_000);
  expect(deletions()[0].payload.description).toContain('www-web-0-first');
  readAs(OTHER);
  expect(await page()).toEqual({ items: [], problems: [] });
  readAs(SHOP);
  const { items, deleted, lost } = await page();
  expect(lost).toBeUndefined();
  expect(deleted!.remoteSnapshots).toHaveLength(2);
  expect(deleted!.snapshotContents).toBeUndefined();
  expect(items).toMatchObject([
    { command: '', retained: { items: [{ name: 'first', isRecorded: true }] } },
  ]);
  expect((await fleet()).items).toEqual(items);

  driver.policy = () => ({ result: AuthorizeResult.ALLOW });
  recreate(OTHER);
  await driver.pass(60_000, 500);
  expect(await snapshots()).not.toHaveProperty('retained');
  driver.annotate(OWNER, SHOP);
  await driver.pass(5_000);
  expect((await snapshots())!.retained).toEqual(items[0].retained);
  runImport(items[0].retained!.items[0].command);
  await driver.pass(10_000);
  const view = await snapshots();
  expect(view!.retained).toBeUndefined();
  expect(view!.items.map(it => it.isForeign)).toEqual([undefined, undefined]);
});

it('forgets the snapshots that a running cluster deletes with their namespace', async () => {
  await startWithSet();
  expect(await stored()).toHaveLength(2);
  await driver.pass(LONG_MS, 1_000);
  expect(await stored()).toHaveLength(2);
  driver.world.store.delete('namespaces', undefined, 'course');
  await driver.pass(LONG_MS, 1_000);
  expect((await page()).items).toEqual([]);
  expect(await stored()).toEqual([]);
});

it('stores no handle of a snapshot that stays in its cluster, and takes no rename for a loss', async () => {
  await startWithSet('storage');
  expect(await stored()).toEqual([]);
  await driver.backends[0].stop();
  await connect('new');
  await driver.pass(20_000);
  expect((await page()).lost).toBeUndefined();
});

it('leads to the backups of a Consul, until another backend replica prunes its record', async () => {
  await start('consul-persistent');
  const { backupId } = await driver.backUp();
  await loseCluster();
  await connect('new');
  readAs(SHOP);
  expect((await tab()).lost).toMatchObject([{ backups: [{ id: backupId }] }]);
  driver.policy = () => ({ result: AuthorizeResult.ALLOW });
  recreate(SHOP);
  await driver.pass(60_000, 500);
  const { body } = await driver.api('/backups?deleted=true');
  expect(body.items).toMatchObject([{ id: backupId }]);

  await driver.knex('known_apps').delete();
  await driver.pass(620_000, 5_000);
  expect((await page()).lost).toBeUndefined();
});
