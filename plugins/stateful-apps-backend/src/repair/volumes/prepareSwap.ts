import { RepairNote, VolumeSwap } from '@stateful-apps/backstage-plugin-common';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { deleteIfExists, readPod } from '../actions/pods';
import { retryFor } from '../actions/retryFor';
import { notesOf } from '../journal/restricted';
import { createClaimFor, readVolume, reserve, retain } from './binding';
import { keepTrying } from './keepTrying';
import { readClaim } from './objects';

const QUOTA_MS = 20_000;

/** The volume that a swap brings in, once `stage-volumes` has journaled it. */
export function incomingOf(
  { run }: ActionContext,
  { claim }: VolumeSwap,
): RepairNote['incoming'] {
  return notesOf(run).findLast(it => it.incoming?.claim === claim)?.incoming;
}

/** Frees the incoming volume from its PVC, and reserves it for the replica's. */
export async function handOver(
  context: ActionContext,
  swap: VolumeSwap,
): Promise<void> {
  const { volume } = incomingOf(context, swap)!;
  await retain(context, volume);
  const source = await readClaim(context, swap.source);
  if (source?.spec.volumeName === volume) {
    await deleteIfExists(
      context,
      { resource: 'persistentvolumeclaims', name: swap.source },
      { uid: source.metadata.uid },
    );
  }
  await reserve(context, volume, swap.claim, { name: swap.source });
}

/** Admission rules must allow what follows the point of no return. */
async function rehearseDeletions(
  context: ActionContext,
  { claim, claimUid, pod }: VolumeSwap,
): Promise<void> {
  if (claimUid)
    await deleteIfExists(
      context,
      { resource: 'persistentvolumeclaims', name: claim },
      { uid: claimUid, dryRun: true },
    );
  const { uid } = (await readPod(context, pod))?.metadata ?? {};
  if (uid)
    await deleteIfExists(
      context,
      { resource: 'pods', name: pod },
      { uid, dryRun: true },
    );
}

async function rehearseCreation(
  context: ActionContext,
  { volume, kept, keptMetadata }: VolumeSwap,
): Promise<void> {
  if (!volume) return;
  const claim = { ...keptMetadata, name: kept };
  await createClaimFor(context, await readVolume(context, volume), claim, true);
}

/** From here on, a deleted PVC loses no data, and its successor binds to the incoming volume. */
export const reserveVolumes: ActionHandler<'reserve-volumes'> = async (
  { swaps },
  context,
) => {
  for (const swap of swaps) {
    await rehearseDeletions(context, swap);
    // A rollback creates a PVC too. The quota has room only once the source PVC is gone.
    await rehearseCreation(context, swap).catch(error => {
      if (!/exceeded quota/.test(error.message)) throw error;
    });
  }
  for (const swap of swaps) {
    const { volume } = incomingOf(context, swap)!;
    await keepTrying(context, async () => {
      if (swap.volume) await retain(context, swap.volume);
      // A PVC without a volume would bind at once, so its turn comes after the point of no return.
      await (swap.claimUid ? handOver(context, swap) : retain(context, volume));
    });
  }
  for (const swap of swaps) {
    // A quota counts the deleted PVC for a moment longer.
    await retryFor(context, QUOTA_MS, () => rehearseCreation(context, swap));
  }
  return 'The old volumes are retained, and the new ones are reserved.';
};
