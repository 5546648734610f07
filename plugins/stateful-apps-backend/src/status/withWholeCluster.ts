import {
  AppInputs,
  resolveNodeAffinity,
  SiblingFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { canMove, isReady } from '@stateful-apps/engine/status';
import { ClusterStore } from '../watch/types';

/** Adds what forecasts and plans read, and an assessment does not: all nodes and Services, the volumes of former PVCs, and which pods of siblings can move. */
export function withWholeCluster(
  inputs: AppInputs,
  store: ClusterStore,
): AppInputs {
  const { namespace } = inputs.ref;
  const volumeOf = (claim: string) =>
    store.find(
      'persistentvolumes',
      store.find('persistentvolumeclaims', claim, namespace)?.volumeName ?? '',
    );
  const siblings = inputs.siblings?.map((sibling): SiblingFacts => {
    const set = store.find('statefulsets', sibling.name, namespace);
    if (!set) return sibling;
    const ready = store
      .podsOf(set.uid)
      .filter(it => isReady(it) && !it.deletionTimestamp)
      .map(({ labels, nodeName, volumes }) => ({
        labels,
        nodeName,
        canMove: canMove(
          set,
          volumes.flatMap(it => it.claimName ?? []).map(volumeOf),
        ),
      }));
    return { ...sibling, ready };
  });
  const formerVolumes = (inputs.formerClaims ?? [])
    .flatMap(it => volumeOf(it.name) ?? [])
    .map(it =>
      it.nodeSelectorTerms ? resolveNodeAffinity(it, store.nodes()) : it,
    );
  return {
    ...inputs,
    persistentVolumes: [...inputs.persistentVolumes, ...formerVolumes],
    nodes: store.nodes(),
    services: store
      .servicesIn(namespace)
      .filter(it => it.name !== inputs.statefulSet.serviceName),
    ...(siblings && { siblings }),
  };
}
