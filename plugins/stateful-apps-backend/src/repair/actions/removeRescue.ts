import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { ActionHandler } from './ActionContext';
import { objectRef } from './objectRef';
import { readPod } from './pods';
import { LABEL_RESCUE } from './rescuePod';

/** Only a pod that a rescue made. */
export const removeRescue: ActionHandler<'remove-rescue'> = async (
  { rescuePod: name },
  context,
) => {
  const { gateway, signal } = context;
  const pod = await readPod(context, name);
  if (!pod) return `There is no pod ${name} any more.`;
  const { uid, labels } = pod.metadata;
  if (!labels?.[LABEL_RESCUE]) {
    throw new Error(`Pod ${name} was not made by a repair, and stays.`);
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
  return `Pod ${name} was removed.`;
};
