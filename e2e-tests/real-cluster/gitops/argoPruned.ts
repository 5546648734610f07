import { buildApp } from '@stateful-apps/backstage-plugin-common';
import { NOT_PRUNED } from '@stateful-apps/backstage-plugin-common/internal';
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
    'with protectClaims, the PVCs and their data remain',
    async () => {
      const manifests = buildApp(app.consul({ servers: 1 }));
      protectClaims(manifests);
      await synced.renderManifests(manifests);
      const before = await claims();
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
  await app.step(
    'without its annotations, pruning by label deletes the PVCs',
    async () => {
      const before = await claims();
      const removals = Object.keys(NOT_PRUNED).map(it => `${it}-`);
      await app.kubectl('annotate', 'pvc', '--all', ...removals);
      const isByLabel = await synced.tracksByLabel();
      await prune();
      await eventually(
        120_000,
        async () => assert.equal(await claims(), isByLabel ? '' : before),
        2_000,
      );
      return `Argo CD tracks by ${isByLabel ? 'label' : 'annotation'}.`;
    },
  );
}
