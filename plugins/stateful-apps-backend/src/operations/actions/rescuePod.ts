import { LABEL_RESCUE } from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ActionContext, ActionHandler } from './ActionContext';
import { objectRef, readPod } from './pods';
import { retryFor } from './retryFor';

const REMOVE_MS = 120_000;

/** Where the rescue server's Raft listens. */
export const RESCUE_RAFT_ADDRESS = '127.0.0.1:8300';

/** Deletes the pod only if it has the rescue label. */
export const removeRescue: ActionHandler<'remove-rescue'> = async (
  { rescuePod: name },
  context,
) => {
  const { gateway, signal } = context;
  const pod = await readPod(context, name);
  if (!pod) return `Pod ${name} no longer exists.`;
  const { uid, labels } = pod.metadata;
  if (!labels?.[LABEL_RESCUE]) {
    throw new Error(
      `Pod ${name} was not created by a repair, so it was not deleted.`,
    );
  }
  try {
    await gateway.deleteObject(objectRef(context, 'pods', name), {
      uid,
      gracePeriodSeconds: 1,
      signal,
    });
  } catch (error) {
    if (!(error instanceof GatewayError && error.reason === 'not-found')) {
      throw error;
    }
  }
  return `Deleted pod ${name}.`;
};

/** A pod from an earlier attempt or test is in an unknown state. */
export async function freePodName(
  context: ActionContext,
  name: string,
): Promise<void> {
  await removeRescue({ type: 'remove-rescue', rescuePod: name }, context);
  await retryFor(context, REMOVE_MS, async () => {
    if (await readPod(context, name))
      throw new Error(`Pod ${name} still exists.`);
  });
}
