import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { objectRef } from '../actions/pods';
import { retryFor } from '../actions/retryFor';
import { readClaim, readObject } from './objects';

/** Covers the volume controller's own updates, which fail a pinned patch. */
const SETTLE_MS = 45_000;

async function readVolume(context: ActionContext, name: string) {
  const volume = await readObject<{
    spec: {
      persistentVolumeReclaimPolicy?: string;
      claimRef?: { name?: string; uid?: string };
    };
    status?: { phase?: string };
  }>(context, 'persistentvolumes', name);
  if (volume) return volume;
  throw new GatewayError('not-found', `PersistentVolume ${name} is gone.`);
}

/** Keeps a volume when its PVC goes, and makes the next PVC of that name bind to it. */
export const reserveVolume: ActionHandler<'reserve-volume'> = async (
  { volume, claim, claimUid },
  context,
) => {
  const { gateway, signal } = context;
  await retryFor(context, SETTLE_MS, async () => {
    const { metadata, spec, status } = await readVolume(context, volume);
    const { name, uid } = spec.claimRef ?? {};
    if (name !== claim || metadata.deletionTimestamp) {
      throw new Error(
        `PersistentVolume ${volume} is being deleted, or no longer belongs to PVC ${claim}.`,
      );
    }
    const isRetained = spec.persistentVolumeReclaimPolicy === 'Retain';
    // Another UID means that the pod was replaced meanwhile, and its new PVC is bound.
    const isFreed = uid ? uid !== claimUid : status?.phase === 'Available';
    if (isRetained && isFreed) return;
    if (!isRetained || uid === claimUid) {
      await gateway.patchObject(
        objectRef(context, 'persistentvolumes', volume),
        {
          metadata: { resourceVersion: metadata.resourceVersion },
          spec: {
            persistentVolumeReclaimPolicy: 'Retain',
            ...(uid === claimUid && {
              claimRef: { uid: null, resourceVersion: null },
            }),
          },
        },
        { signal },
      );
    }
    throw new Error(`PersistentVolume ${volume} did not become Available.`);
  });
  return `PersistentVolume ${volume} is retained, and reserved for PVC ${claim}.`;
};

/** `Delete` destroys a volume without a PVC, so both sides of the binding are read first. */
export const restoreReclaim: ActionHandler<'restore-reclaim'> = async (
  { volume, claim, policy },
  context,
) => {
  const { gateway, signal } = context;
  await retryFor(context, SETTLE_MS, async () => {
    const { metadata, spec } = await readVolume(context, volume);
    const found = await readClaim(context, claim);
    if (
      found?.spec.volumeName !== volume ||
      found.metadata.deletionTimestamp ||
      found.metadata.uid !== spec.claimRef?.uid
    ) {
      throw new Error(
        `PVC ${claim} is being deleted again, or is not bound to ${volume}. Keep the reclaim policy Retain until that is resolved.`,
      );
    }
    await gateway.patchObject(
      objectRef(context, 'persistentvolumes', volume),
      {
        metadata: { resourceVersion: metadata.resourceVersion },
        spec: { persistentVolumeReclaimPolicy: policy },
      },
      { signal },
    );
  });
  return `PersistentVolume ${volume} has the reclaim policy ${policy} again.`;
};
