import { projectObject } from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import { PageReader } from './PageReader';

const TIMEOUT_MS = 15_000;

/**
 * Which pod mounts which PVC in a namespace, now. The watch has only the pods of
 * StatefulSets, but a Job or a Deployment can mount their PVCs too.
 *
 * @throws if the pods cannot be listed.
 */
export async function listClaimUsers(
  gateway: Gateway,
  { cluster, namespace }: { cluster: string; namespace: string },
): Promise<Array<{ pod: string; claim: string }>> {
  const users = [];
  const reader = new PageReader(gateway, cluster, 'pods', namespace);
  for await (const { items } of reader.pages(AbortSignal.timeout(TIMEOUT_MS))) {
    for (const item of items) {
      const pod = projectObject('pods', item);
      if (!pod) throw new Error('A pod could not be read.');
      for (const { claimName } of pod.volumes) {
        if (claimName) users.push({ pod: pod.name, claim: claimName });
      }
    }
  }
  return users;
}
