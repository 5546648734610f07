import { RepairNote, VolumeSwap } from '@stateful-apps/backstage-plugin-common';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { readClaim } from '../actions/objects';
import { deleteIfExists } from '../actions/pods';
import { notesOf } from '../journal/restricted';
import { reserve, retain } from './binding';
import { keepTrying } from './keepTrying';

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

/** From here on, a deleted PVC loses no data, and its successor binds to the incoming volume. */
export const reserveVolumes: ActionHandler<'reserve-volumes'> = async (
  { swaps },
  context,
) => {
  for (const swap of swaps) {
    await keepTrying(context, async () => {
      if (swap.volume) await retain(context, swap.volume);
      if (!swap.source) return;
      const { volume } = incomingOf(context, swap)!;
      // A PVC without a volume would bind at once, so its turn comes after the point of no return.
      await (swap.claimUid ? handOver(context, swap) : retain(context, volume));
    });
  }
  return 'The old volumes are retained, and the new ones are reserved.';
};
