import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import {
  claimForVolume,
  NewClaim,
  VolumeChange,
  volumePatch,
  VolumeSpec,
} from '@stateful-apps/engine/operations';
import { ActionContext } from '../actions/ActionContext';
import {
  appObjectRef,
  ObjectMeta,
  readClaim,
  readObject,
  sendPatch,
} from '../actions/objects';
import { objectRef } from '../actions/pods';

// Each function that changes a binding makes one attempt, and throws until the
// cluster has reached the state that it describes.

/** The fields of a PersistentVolume that decide its binding. */
export interface VolumeObject {
  metadata: ObjectMeta & { name: string };
  spec: VolumeSpec & {
    persistentVolumeReclaimPolicy?: string;
    claimRef?: { name?: string; uid?: string };
  };
  status?: { phase?: string };
}

export async function readVolume(
  context: ActionContext,
  name: string,
): Promise<VolumeObject> {
  const volume = await readObject<VolumeObject>(
    context,
    'persistentvolumes',
    name,
  );
  if (volume) return volume;
  throw new GatewayError('not-found', `PersistentVolume ${name} is gone.`);
}

/** The patch fails if the volume has changed since it was read. */
async function patchVolume(
  context: ActionContext,
  name: string,
  { metadata: { resourceVersion } }: VolumeObject,
  change: VolumeChange & { policy: string },
): Promise<void> {
  const refOf = change.claim ? appObjectRef : objectRef;
  await sendPatch(
    context,
    volumePatch(name, change),
    { resourceVersion },
    refOf,
  );
}

export async function retain(
  context: ActionContext,
  name: string,
): Promise<void> {
  const volume = await readVolume(context, name);
  if (volume.spec.persistentVolumeReclaimPolicy === 'Retain') return;
  await patchVolume(context, name, volume, { policy: 'Retain' });
}

/**
 * Retains a volume, and makes the next PVC named `claim` bind to it.
 *
 * @param from - The PVC that had the volume: its UID if it has the same name, or else its name.
 */
export async function reserve(
  context: ActionContext,
  volume: string,
  claim: string,
  from: { name?: string; uid?: string },
): Promise<void> {
  const found = await readVolume(context, volume);
  const { metadata, spec, status } = found;
  const { name, uid } = spec.claimRef ?? {};
  const isRenamed = name !== claim;
  if (
    (isRenamed && (!name || name !== from.name)) ||
    metadata.deletionTimestamp
  ) {
    throw new Error(
      `PersistentVolume ${volume} is being deleted, or no longer belongs to PVC ${from.name ?? claim}.`,
    );
  }
  if (isRenamed && status?.phase === 'Bound')
    throw new Error(
      `PVC ${name} has not released PersistentVolume ${volume} yet.`,
    );
  const isRetained = spec.persistentVolumeReclaimPolicy === 'Retain';
  // Another UID means that the pod was replaced meanwhile, and its new PVC is bound.
  const isHeld = isRenamed || (uid !== undefined && uid === from.uid);
  if (isRetained && !isHeld && (uid || status?.phase === 'Available')) return;
  if (!isRetained || isHeld) {
    await patchVolume(context, volume, found, {
      policy: 'Retain',
      isReserved: isHeld,
      ...(isRenamed && { claim }),
    });
  }
  throw new Error(`PersistentVolume ${volume} did not become Available.`);
}

/** `Delete` destroys a volume without a PVC, so both sides of the binding are read first. */
export async function setPolicyIfBound(
  context: ActionContext,
  volume: string,
  claim: string,
  policy: string,
): Promise<void> {
  const found = await readVolume(context, volume);
  const bound = await readClaim(context, claim);
  if (
    bound?.spec.volumeName !== volume ||
    bound.metadata.deletionTimestamp ||
    bound.metadata.uid !== found.spec.claimRef?.uid
  ) {
    throw new Error(
      `PVC ${claim} is being deleted again, or is not bound to ${volume}. Keep the reclaim policy Retain until that is resolved.`,
    );
  }
  await patchVolume(context, volume, found, { policy });
}

/** Creates a PVC that can bind only to this volume. */
export async function createClaimFor(
  context: ActionContext,
  { metadata, spec }: VolumeObject,
  claim: NewClaim,
): Promise<void> {
  const { gateway, run, signal } = context;
  await gateway.createObject(
    appObjectRef(context, 'persistentvolumeclaims', claim.name),
    claimForVolume(
      { ...claim, namespace: run.ref.namespace },
      metadata.name,
      spec,
    ),
    { signal },
  );
}

/** Binds a volume whose PVC is gone to another PVC, and then gives it its reclaim policy. */
export async function rebind(
  context: ActionContext,
  { volume, policy }: { volume: string; policy: string },
  claim: NewClaim,
): Promise<void> {
  // Read first: if the PVC is missing afterwards, the UID in `claimRef` is that of a deleted one.
  const found = await readVolume(context, volume);
  if (!(await readClaim(context, claim.name))) {
    await reserve(context, volume, claim.name, found.spec.claimRef ?? {});
    await createClaimFor(context, found, claim);
  }
  await setPolicyIfBound(context, volume, claim.name, policy);
}
