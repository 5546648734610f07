import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { NodeLeases } from './NodeLeases';

/** Adds `hasSnapshotToken` to the inputs of quorum repairs, which may rebuild the cluster. Only the gateway reads that setting. */
export function withSnapshotToken(
  source: Pick<NodeLeases, 'addTo'>,
  gateway: Pick<Gateway, 'listClusters'>,
): Pick<NodeLeases, 'addTo'> {
  return {
    async addTo(known, request) {
      const inputs = await source.addTo(known, request);
      if (request.repair !== 'quorum') return inputs;
      const { cluster, namespace, name } = inputs.ref;
      // If the gateway does not answer, the fact stays unknown and the plan waits.
      const clusters = await gateway.listClusters().catch(() => undefined);
      const found = clusters?.find(it => it.name === cluster);
      if (!found) return inputs;
      const { snapshotTokenApps = [] } = found;
      const hasSnapshotToken = snapshotTokenApps.includes(
        `${namespace}/${name}`,
      );
      return { ...inputs, hasSnapshotToken };
    },
  };
}
