import {
  GatewayError,
  RepairObjectRef,
} from '@stateful-apps/backstage-plugin-node';
import { ActionContext } from './ActionContext';
import { objectRef } from './objectRef';

/** Deletes the object with this uid; one that is gone, or another of its name, is left as it is. */
export async function deleteIfExists(
  context: ActionContext,
  { resource, name }: Pick<RepairObjectRef, 'resource' | 'name'>,
  options: { uid: string; gracePeriodSeconds?: number },
): Promise<void> {
  const { gateway, signal } = context;
  try {
    await gateway.deleteObject(objectRef(context, resource, name), {
      ...options,
      signal,
    });
  } catch (error) {
    const reason = error instanceof GatewayError && error.reason;
    if (reason !== 'not-found' && reason !== 'conflict') throw error;
  }
}
