import { buildApp } from '@stateful-apps/backstage-plugin-common';
import assert from 'node:assert/strict';
import { protectClaims } from '../../../plugins/stateful-apps-common/src/create/addedMetadata';
import { eventually } from '../settle';
import { ArgoApp } from './ArgoApp';

/** A rendered Consul's StatefulSet leaves Git. Tracking by label then prunes its PVCs, unless the render protected them. */
export async function setPruned(synced: ArgoApp): Promise<void> {
  const { app } = synced;
  const claims = () =>
    app.kubectl(
      'get',
      'pvc',
      '-o=jsonpath={.items[*].metadata.uid}{.items[*].metadata.deletionTimestamp}',
    );
  const deploy = async (isProtected: boolean) => {
    const manifests = buildApp(app.consul({ servers: 1 }));
    if (isProtected) protectClaims(manifests);
    await synced.renderManifests(manifests);
    return claims();
  };
  const prune = async () => {
    synced.source = synced.source.filter(it => it.kind !== 'StatefulSet');
    await synced.sync();
    await eventually(
      120_000,
      async () =>
        assert.equal(
          await app.kubectl('get', 'statefulsets,pods', '-o=name'),
          '',
        ),
      2_000,
    );
    await synced.sync();
  };
  await app.step(
    'without the protection, pruning by label deletes the PVCs',
    async () => {
      const before = await deploy(false);
      const isByLabel = await synced.tracksByLabel();
      await prune();
      await eventually(
        120_000,
        async () => assert.equal(await claims(), isByLabel ? '' : before),
        2_000,
      );
      await app.kubectl('delete', 'pvc', '--all');
      return `Argo CD tracks by ${isByLabel ? 'label' : 'annotation'}.`;
    },
  );
  await app.step(
    'with protectClaims, the PVCs and their data remain',
    async () => {
      const before = await deploy(true);
      assert.notEqual(before, '');
      await app.sh(0, 'consul kv put before kept');
      const { source } = synced;
      await prune();
      assert.equal(await claims(), before);
      synced.source = source;
      synced.checkData = async () =>
        assert.equal(await app.sh(0, 'consul kv get before'), 'kept');
      await synced.rollOut();
    },
  );
}
