import assert from 'node:assert/strict';
import { EXPANDABLE } from '../cluster/prerequisites';
import { OwnedApp } from '../disasters/OwnedApp';
import { etcd } from '../quorums/etcd';
import { eventually } from '../settle';
import { deleteCopy, followRecipe, openCopy } from './recipe';

const KEYS = 20;

function countKeys(output: string): number {
  return output.match(/^\/orders\/\d+$/gm)?.length ?? 0;
}

/** etcd loses keys, which a copy of one member still has. */
export async function keysRead(app: OwnedApp): Promise<void> {
  const live = (script: string) =>
    app.kubectl('exec', 'db-0', '--', 'sh', '-ec', script);
  await app.step('a member gets a snapshot', async () => {
    const objects: Array<Record<string, any>> = etcd('pvc');
    for (const { spec } of objects)
      for (const claim of spec?.volumeClaimTemplates ?? [])
        claim.spec.storageClassName = EXPANDABLE;
    await app.apply(objects);
    await app.ready();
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
        'echo example | etcdctl get --prefix /later/ --user root',
      );
      assert.match(output, /\/later\/3\nwritten/);
      await deleteCopy(app);
    },
  );
}
