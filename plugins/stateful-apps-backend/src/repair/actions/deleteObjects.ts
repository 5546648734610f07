import { ActionHandler } from './ActionContext';
import { ActionUndoneError, isOutcomeUnknown } from './errors';
import { deleteIfExists } from './pods';

export const deleteClaim: ActionHandler<'delete-claim'> = async (
  { claim, claimUid },
  context,
) => {
  const ref = { resource: 'persistentvolumeclaims', name: claim } as const;
  await deleteIfExists(context, ref, { uid: claimUid });
  return `PVC ${claim} is marked for deletion. Kubernetes deletes it once its pod is gone.`;
};

/**
 * Deletes in the plan's order. If the first deletion is refused, no pod was
 * deleted.
 */
export const deletePods: ActionHandler<'delete-pods'> = async (
  { pods, gracePeriodSeconds },
  context,
) => {
  for (const [index, { pod: name, podUid: uid }] of pods.entries()) {
    try {
      await deleteIfExists(
        context,
        { resource: 'pods', name },
        { uid, gracePeriodSeconds },
      );
    } catch (error) {
      context.signal.throwIfAborted();
      const isFirst = index === 0 && !context.isRepeated;
      if (!isFirst || isOutcomeUnknown(error)) throw error;
      throw new ActionUndoneError(
        `${(error as Error).message} No pod was deleted.`,
      );
    }
  }
  return `Deleted: ${pods.map(({ pod }) => pod).join(', ')}.`;
};
