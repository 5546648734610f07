import { PodPin } from '@stateful-apps/backstage-plugin-common';
import { grantFix } from '@stateful-apps/backstage-plugin-common/internal';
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

/** The PVCs go first: a pod that is recreated earlier would get its old PVC. */
export const giveUpHosts: ActionHandler<'give-up-hosts'> = async (
  { claims, heldPods },
  context,
) => {
  for (const claim of claims)
    await deleteClaim({ type: 'delete-claim', ...claim }, context);
  for (const { pod: name, podUid: uid } of heldPods) {
    const options = { uid, gracePeriodSeconds: 0 };
    await deleteIfExists(context, { resource: 'pods', name }, options);
  }
  const names = [...claims.map(it => it.claim), ...heldPods.map(it => it.pod)];
  return `Deleted: ${names.join(', ')}.`;
};

/** The API server's words if RBAC denies a request. An admission webhook answers 403 too. */
const RBAC_DENIAL = /cannot create resource "pods\/eviction"/;

async function evictPod(
  context: ActionContext,
  { pod: name, podUid: uid }: PodPin,
): Promise<void> {
  try {
    await deleteIfExists(
      context,
      { resource: 'pods', name },
      { uid, evict: true },
    );
  } catch (error) {
    // The approval checks the role, but it can change during a run.
    if (!(error instanceof GatewayError && RBAC_DENIAL.test(error.message)))
      throw error;
    const fix = grantFix('repair', context.run.ref);
    throw new GatewayError(error.reason, `${error.message}. ${fix}.`, {
      status: error.status,
    });
  }
  // A conflict need not mean that the pod is gone: it can be about the PDB's status.
  const { metadata } = (await readPod(context, name)) ?? {};
  if (metadata?.uid !== uid || metadata.deletionTimestamp) return;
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
  for (const [index, pin] of pods.entries()) {
    const { pod: name, podUid: uid } = pin;
    try {
      if (evict) await evictPod(context, pin);
      else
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
  return `${evict ? 'Evicted' : 'Deleted'}: ${names}.`;
};
