import { claimNameOf } from '../../machinery/claimNameOf';
import { Clock, KubeObject, ObjectStore } from '../../types';
import { keyOf } from '../keyOf';
import { splitKey } from '../splitKey';
import { WorkQueue } from '../WorkQueue';

const CLAIMS = 'persistentvolumeclaims';

/** Creates the PVC of each generic ephemeral volume. Its pod owns it, so it is deleted with that pod. */
export function createEphemeralClaims(store: ObjectStore, clock: Clock): void {
  const ephemeral = (pod: KubeObject): any[] =>
    (pod.spec.volumes ?? []).filter((it: any) => it.ephemeral);
  const queue = new WorkQueue(clock, key => {
    const [namespace, name] = splitKey(key);
    const pod = store.get('pods', namespace, name);
    if (!pod || pod.metadata.deletionTimestamp) return;
    const owner = {
      apiVersion: 'v1',
      kind: 'Pod',
      name,
      uid: pod.metadata.uid,
    };
    for (const volume of ephemeral(pod)) {
      const claim = claimNameOf(pod, volume)!;
      if (store.get(CLAIMS, namespace, claim)) continue;
      const { metadata, spec } = volume.ephemeral.volumeClaimTemplate;
      store.create(CLAIMS, {
        metadata: {
          ...metadata,
          name: claim,
          namespace,
          ownerReferences: [
            { ...owner, controller: true, blockOwnerDeletion: true },
          ],
        },
        spec: { dataSource: spec.dataSourceRef, ...spec },
        status: { phase: 'Pending' },
      });
    }
  });
  store.subscribe(({ object }, resource) => {
    if (resource === 'pods' && ephemeral(object).length > 0)
      queue.add(keyOf(object));
  });
}
