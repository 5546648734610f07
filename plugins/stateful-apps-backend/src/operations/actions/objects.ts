import { AppInputs } from '@stateful-apps/backstage-plugin-common/internal';
import {
  RepairObjectRef,
  RepairResource,
} from '@stateful-apps/backstage-plugin-node';
import { PatchRequest } from '@stateful-apps/engine/operations';
import { UnconfirmedError } from '../../lib/errors';
import { ActionContext } from './ActionContext';
import { objectRef } from './pods';

/** The metadata that volume operations read. */
export interface ObjectMeta {
  uid: string;
  resourceVersion: string;
  generation?: number;
  annotations?: Record<string, string>;
  deletionTimestamp?: string;
  finalizers?: string[];
  ownerReferences?: Array<{ uid: string }>;
  managedFields?: object[];
}

/** A reference for a write that the gateway allows only within one volume of the app. */
export function appObjectRef(
  context: ActionContext,
  resource: RepairResource,
  name: string,
): RepairObjectRef {
  return { ...objectRef(context, resource, name), app: context.run.ref.name };
}

/**
 * Sends a patch, and returns the changed object.
 *
 * @param pin - The patch fails unless the object still has these values.
 * @param refOf - `appObjectRef` for a patch that the gateway allows only within one volume of the app.
 */
export async function sendPatch<T = unknown>(
  context: ActionContext,
  { resource, name, body }: PatchRequest,
  pin?: { uid?: string; resourceVersion?: string },
  refOf: typeof appObjectRef = objectRef,
): Promise<T> {
  const { gateway, signal } = context;
  const ref = refOf(context, resource, name);
  const patch = pin
    ? { ...body, metadata: { ...body.metadata, ...pin } }
    : body;
  return (await gateway.patchObject(ref, patch, { signal })) as T;
}

/** Reads an object from the API server, which can be ahead of the watch. */
export async function readObject<T>(
  context: ActionContext,
  resource: RepairResource,
  name: string,
): Promise<(T & { metadata: ObjectMeta }) | undefined> {
  const { gateway, signal } = context;
  const ref = objectRef(context, resource, name);
  const object = await gateway.getObject(ref, { signal });
  return object as (T & { metadata: ObjectMeta }) | undefined;
}

export function readClaim(context: ActionContext, name: string) {
  return readObject<{
    spec: { volumeName?: string };
    status?: { phase?: string };
  }>(context, 'persistentvolumeclaims', name);
}

/** @throws UnconfirmedError, so that the step is tried again, while the app is not visible. */
export function requireInputs(context: ActionContext): AppInputs {
  const inputs = context.inputs();
  if (inputs) return inputs;
  throw new UnconfirmedError('The app is not visible at the moment.');
}
