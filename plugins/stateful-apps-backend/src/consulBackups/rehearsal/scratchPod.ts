import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { LABEL_RESCUE } from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  RepairGateway,
  RepairObjectRef,
} from '@stateful-apps/backstage-plugin-node';
import { PodObject } from '../../pods/podObject';
import { rehearsalPodPrefix } from '../../watch/store/temporaryPodNames';

export function scratchPodName({ name }: AppRef, rehearsalId: string): string {
  return `${rehearsalPodPrefix(name)}${rehearsalId.slice(0, 8)}`;
}

export function podRef(ref: AppRef, name: string): RepairObjectRef {
  const { cluster, namespace } = ref;
  return { cluster, namespace, resource: 'pods', name };
}

/** Deletes the pod of this rehearsal, and never another pod of the same name. */
export async function deleteScratchPod(
  gateway: RepairGateway,
  { id, ref, pod }: { id: string; ref: AppRef; pod: string },
): Promise<void> {
  const object = podRef(ref, pod);
  const found = (await gateway.getObject(object)) as PodObject | undefined;
  if (found?.metadata.labels?.[LABEL_RESCUE] !== id) return;
  const { uid } = found.metadata;
  try {
    await gateway.deleteObject(object, { uid, gracePeriodSeconds: 1 });
  } catch (error) {
    const isGone =
      error instanceof GatewayError && error.reason === 'not-found';
    if (!isGone) throw error;
  }
}
