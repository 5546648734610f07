import { PodPin } from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ActionContext, ActionHandler } from './ActionContext';
import { ActionUndoneError, isOutcomeUnknown } from './errors';
import { deleteIfExists, readPod } from './pods';

export const deleteClaim: ActionHandler<'delete-claim'> = async (
  { claim, claimUid },
  context,
) => {
  const ref = { resource: 'persistentvolumeclaims', name: claim } as const;
  await deleteIfExists(context, ref, { uid: claimUid });
  return `PVC ${claim} is marked for deletion. Kubernetes deletes it once its pod is gone.`;
};

/** An admission webhook answers 403 too, and its refusal must not be bypassed. */
async function isDeniedByRbac(
  { gateway, run, signal }: ActionContext,
  name: string,
  error: unknown,
): Promise<boolean> {
  if (!(error instanceof GatewayError) || error.status !== 403) return false;
  const { allowed } = await gateway.reviewAccess(
    run.ref,
    {
      verb: 'create',
      group: '',
      resource: 'pods',
      subresource: 'eviction',
      name,
    },
    { signal },
  );
  return !allowed;
}

/** @returns false if RBAC denies evictions, as the role of earlier versions does. */
async function evictPod(
  context: ActionContext,
  { pod: name, podUid: uid }: PodPin,
): Promise<boolean> {
  try {
    await deleteIfExists(
      context,
      { resource: 'pods', name },
      { uid, evict: true },
    );
  } catch (error) {
    if (await isDeniedByRbac(context, name, error)) return false;
    throw error;
  }
  // A conflict need not mean that the pod is gone: it can be about the PDB's status.
  const { metadata } = (await readPod(context, name)) ?? {};
  if (metadata?.uid !== uid || metadata.deletionTimestamp) return true;
  throw new GatewayError('throttled', `The eviction of ${name} had no effect.`);
}

/**
 * Deletes in the plan's order. If the first deletion is refused, no pod was
 * deleted.
 */
export const deletePods: ActionHandler<'delete-pods'> = async (
  { pods, gracePeriodSeconds, evict },
  context,
) => {
  let isEvicted = evict === true;
  for (const [index, pin] of pods.entries()) {
    const { pod: name, podUid: uid } = pin;
    try {
      isEvicted &&= await evictPod(context, pin);
      if (isEvicted) continue;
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
        `${(error as Error).message.replace(/[.]?$/, '.')} No pod was deleted.`,
      );
    }
  }
  const names = pods.map(({ pod }) => pod).join(', ');
  if (isEvicted) return `Evicted: ${names}.`;
  return evict
    ? `Deleted: ${names}. The repair ServiceAccount cannot create pods/eviction, so only the precheck enforced PodDisruptionBudgets.`
    : `Deleted: ${names}.`;
};
