import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { exec, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { BackupDriver } from '../__testUtils__/BackupDriver';

jest.setTimeout(300_000);

const SHOP = 'user:default/shop';
const PAGE = '/usr/share/nginx/html/saved.html';
const CONTENTS = 'volumesnapshotcontents';

let driver: BackupDriver;

afterAll(() => driver?.stop());

async function sh(pod: string, script: string): Promise<string> {
  const { stdout } = await driver.during(
    driver.world.runtime.exec('course', pod, { command: ['sh', '-c', script] }),
  );
  return Buffer.from(stdout).toString();
}

/** Runs printed commands against the practice cluster. The clock stands still meanwhile. */
async function paste(command: string): Promise<void> {
  const KUBECONFIG = join(driver.directory, 'kubeconfig');
  writeFileSync(KUBECONFIG, driver.cluster.kubeconfig());
  const env = { PATH: process.env.PATH, HOME: driver.directory, KUBECONFIG };
  await promisify(exec)(command, { env });
}

function leftovers(query = '') {
  const url = `${driver.backends[0].url}/leftover-claims${query}`;
  return driver.during(fetch(url).then(it => it.json()));
}
const page = () => leftovers('?cluster=practice&namespace=course&name=web');
const snapshots = async () => (await driver.api('')).body.snapshots;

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

const hasKubectl = !spawnSync('kubectl', ['version', '--client']).error;
const withKubectl = hasKubectl ? describe : describe.skip;

withKubectl('the printed import', () => {
  it('restores a deleted namespace (requires kubectl)', async () => {
    driver = await BackupDriver.start({
      set: 'web',
      snapshots: true,
      prepare: stage => {
        const { store } = stage.world;
        for (const { metadata } of store.list('statefulsets', 'course'))
          if (metadata.name !== 'web')
            store.delete('statefulsets', 'course', metadata.name);
        stage.annotate('stateful-apps.io/expected-owner', SHOP);
      },
    });
    const { store } = driver.world;
    const { metadata, spec } = store.get('statefulsets', 'course', 'web');
    await sh('web-1', `echo precious > ${PAGE}`);
    await driver.repair({ repair: 'snapshot-volumes', name: 'first' });
    // The snapshots of one set can be a second apart.
    const { items: saved } = await snapshots();
    const [{ takenAt }] = saved;
    const names = store.list(CONTENTS).map(it => it.metadata.name);
    for (const name of names)
      store.update(CONTENTS, undefined, name, draft => {
        draft.spec.deletionPolicy = 'Retain';
      });
    await driver.pass(5_000);
    store.delete('namespaces', undefined, 'course');

    const alert = await driver.until(
      () => driver.notifications.find(it => it.payload.topic === 'deletion'),
      400_000,
    );
    expect(alert.payload.description).toContain(names[0]);
    readAs('user:default/other');
    expect(await page()).toEqual({ items: [], problems: [] });
    readAs(SHOP);
    const { items, deleted } = await page();
    expect(deleted.snapshotContents.sort()).toEqual(names.sort());
    expect((await leftovers()).items).toEqual(items);
    const [{ retained }] = items;
    expect(retained.items).toMatchObject([{ name: 'first', takenAt }]);

    // A GitOps sync recreates the app before anyone imports.
    store.create('namespaces', { metadata: { name: 'course' } } as any);
    const { name, namespace, labels, annotations } = metadata;
    store.create('statefulsets', {
      metadata: { name, namespace, labels, annotations },
      spec,
    } as any);
    expect(
      await driver.until(async () => (await snapshots())?.retained, 60_000),
    ).toEqual(retained);

    const originals = () => names.map(it => store.get(CONTENTS, undefined, it));
    const before = originals();
    for (let round = 0; round < 2; round += 1) {
      await paste(retained.items[0].command);
      await driver.pass(5_000);
    }
    expect(originals()).toEqual(before);
    for (const each of names) store.delete(CONTENTS, undefined, each);
    await driver.pass(5_000);
    const view = await snapshots();
    expect(view.retained).toBeUndefined();
    expect(view.items).toHaveLength(2);
    expect(view.items).toEqual(
      saved.map(({ ordinal, takenAt: savedAt }) => ({
        name: `www-web-${ordinal}-first`,
        claim: `www-web-${ordinal}`,
        ordinal,
        set: 'first',
        state: 'ready',
        takenAt: savedAt,
        bytes: expect.any(Number),
        deletionPolicy: 'Retain',
        isImported: true,
      })),
    );

    driver.policy = () => ({ result: AuthorizeResult.ALLOW });
    const request = { snapshot: 'first' };
    await driver.repair({ ...request, repair: 'copy-snapshot', ordinal: 1 });
    await driver.until(
      () => store.get('pods', 'course', 'web-copy')?.status.phase === 'Running',
      60_000,
    );
    expect(await sh('web-copy', `cat ${PAGE}`)).toBe('precious\n');
    expect(
      await driver.repair({ ...request, repair: 'restore-volumes' }),
    ).toMatchObject({ state: 'done' });
    expect(await sh('web-1', `cat ${PAGE}`)).toBe('precious\n');
  });
});
