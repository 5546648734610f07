import { ActionHandler } from '../actions/ActionContext';
import { retryFor } from '../actions/retryFor';
import { reserve, setPolicyIfBound } from './binding';
import { rescheduleIfMisplaced } from './rescheduleIfMisplaced';

/** Covers the volume controller's own updates, which fail a pinned patch. */
const SETTLE_MS = 45_000;

/** Keeps a volume when its PVC goes, and makes the next PVC of that name bind to it. */
export const reserveVolume: ActionHandler<'reserve-volume'> = async (
  { volume, claim, claimUid },
  context,
) => {
  await retryFor(context, SETTLE_MS, () =>
    reserve(context, volume, claim, { uid: claimUid }),
  );
  return `PersistentVolume ${volume} is retained, and reserved for PVC ${claim}.`;
};

export const restoreReclaim: ActionHandler<'restore-reclaim'> = async (
  { volume, claim, policy },
  context,
) => {
  await retryFor(context, SETTLE_MS, () =>
    setPolicyIfBound(context, volume, claim, policy),
  );
  return `PersistentVolume ${volume} has the reclaim policy ${policy} again.`;
};

export const reschedulePod: ActionHandler<'reschedule-pod'> = async (
  { pod, volumes },
  context,
) => {
  const mounts = volumes.map(volume => ({ pod, volume }));
  const isDeleted = await retryFor(context, SETTLE_MS, () =>
    rescheduleIfMisplaced(context, mounts),
  );
  return isDeleted ? `Deleted pod ${pod}.` : `Kept pod ${pod}.`;
};
