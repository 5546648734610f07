import assert from 'node:assert/strict';
import { setRules } from '../cluster/admissionRules';
import { EXPANDABLE } from '../cluster/prerequisites';
import { OwnedApp } from '../disasters/OwnedApp';
import { FOR_MANUAL_POD } from '../documented';
import { etcd, peerUrl } from '../quorums/etcd';
import { eventually } from '../settle';
import { assertNoPort, deleteCopy, followRecipe, openCopy } from './recipe';

const KEYS = 20;

function countKeys(output: string): number {
  return output.match(/^\/orders\/\d+$/gm)?.length ?? 0;
}

async function deploy(app: OwnedApp): Promise<void> {
  const objects: Array<Record<string, any>> = etcd('pvc');
  for (const { spec } of objects)
    for (const claim of spec?.volumeClaimTemplates ?? [])
      claim.spec.storageClassName = EXPANDABLE;
  await app.apply(objects);
  await app.ready();
}

/** Rebuilds the three members by the manual, from these VolumeSnapshots. */
export async function followEtcdRestore(
  app: OwnedApp,
  snapshots: string[],
): Promise<void> {
  const { namespace, name } = app.ref;
  await setRules(app.run.kubectl, namespace, {
    ...FOR_MANUAL_POD,
    'pvc-label': 'off',
  });
  await followRecipe(app, 'Restore etcd', {
    'initial-cluster': [0, 1, 2]
      .map(it => `${name}-${it}=${peerUrl(`${name}-${it}`, name)}`)
      .join(),
    image: await app.kubectl(
      ...['get', `statefulset/${name}`],
      '-o=jsonpath={.spec.template.spec.containers[0].image}',
    ),
    template: 'data',
    class: app.run.storage.storageClass!,
    size: '1Gi',
    directory: 'etcd',
    snapshots: snapshots.join(' '),
  });
}

/** Only the second of three snapshots has the last key. */
export async function newestRestored(app: OwnedApp): Promise<void> {
  const inMember = (ordinal: number, script: string) =>
    eventually(60_000, () =>
      app.kubectl('exec', `db-${ordinal}`, '--', 'sh', '-ec', script),
    );
  const snapshots = ['data-db-0-early', 'data-db-1-late', 'data-db-2-early'];
  const setPolicy = (whenScaled: string) =>
    app.kubectl(
      ...['patch', 'statefulset/db', '-p'],
      JSON.stringify({
        spec: { persistentVolumeClaimRetentionPolicy: { whenScaled } },
      }),
    );
  await app.step('the snapshots of two members lag', async () => {
    await deploy(app);
    await inMember(0, 'etcdctl put note early');
    await app.operate({ repair: 'snapshot-volumes', name: 'early' });
    await inMember(1, 'etcdctl put note late');
    await app.operate({ repair: 'snapshot-volumes', ordinal: 1, name: 'late' });
    await inMember(0, 'etcdctl del note');
  });
  await app.step('under whenScaled: Delete, nothing changes', async () => {
    const uids = () =>
      app.kubectl('get', 'pods,pvc', '-o=jsonpath={.items[*].metadata.uid}');
    await setPolicy('Delete');
    const before = await uids();
    await assert.rejects(followEtcdRestore(app, snapshots), /to Retain\.$/);
    assert.equal(await uids(), before);
    await setPolicy('Retain');
  });
  await app.step('each member gets the highest revision', async () => {
    await followEtcdRestore(app, snapshots);
    await app.ready();
    for (const ordinal of [0, 1, 2]) {
      const read = 'etcdctl get note --consistency=s --print-value-only';
      assert.equal(await inMember(ordinal, read), 'late');
      await inMember(ordinal, 'ls /data/etcd/member.*/snap/db');
    }
  });
}

/** etcd loses keys, which a copy of one member still has. */
export async function keysRead(app: OwnedApp): Promise<void> {
  const live = (script: string) =>
    app.kubectl('exec', 'db-0', '--', 'sh', '-ec', script);
  await app.step('a member gets a snapshot', async () => {
    await deploy(app);
    // A member stores that an entry is committed only with a later entry.
    await eventually(60_000, () =>
      live(
        `for n in $(seq ${KEYS}); do etcdctl put /orders/$n kept; done; etcdctl put /later/1 a; etcdctl put /later/2 b`,
      ),
    );
    await app.operate({
      repair: 'snapshot-volumes',
      ordinal: 0,
      name: 'first',
    });
  });
  await app.step('deleted keys are read from a copy', async () => {
    assert.equal(await live('etcdctl del --prefix /orders/'), `${KEYS}`);
    await openCopy(app, 'first');
    const output = await followRecipe(app, 'etcd: read deleted keys', {
      'data-directory': '/data/etcd',
      prefix: '/orders/',
    });
    assert.equal(countKeys(output), KEYS);
    await assertNoPort(app);
  });
  await app.step('the live cluster is untouched', async () => {
    assert.equal(countKeys(await live('etcdctl get --prefix /orders/')), 0);
    const members = await live('etcdctl member list');
    assert.equal(members.match(/, started, /g)?.length, 3);
    await live('etcdctl put /later/3 written');
  });
  await app.step('the deleted copy leaves nothing', () => deleteCopy(app));
  await app.step(
    'a copy with authentication asks for the password',
    async () => {
      await live(
        'etcdctl user add root:example; etcdctl user grant-role root root; etcdctl auth enable; for n in 4 5; do etcdctl --user root:example put /later/$n a; done',
      );
      await app.operate({
        repair: 'snapshot-volumes',
        ordinal: 0,
        name: 'second',
      });
      await openCopy(app, 'second');
      const values = { 'data-directory': '/data/etcd', prefix: '/later/' };
      await assert.rejects(
        followRecipe(app, 'etcd: read deleted keys', values),
        /user name is empty/,
      );
      const output = await app.kubectl(
        ...['exec', 'db-copy', '--', 'sh', '-ec'],
        'echo example | etcdctl --endpoints=unix:///tmp/etcd:0 get --prefix /later/ --user root',
      );
      assert.match(output, /\/later\/3\nwritten/);
      await deleteCopy(app);
    },
  );
}
