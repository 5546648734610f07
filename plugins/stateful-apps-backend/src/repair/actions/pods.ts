import { ServerPin } from '@stateful-apps/backstage-plugin-common';
import {
  GatewayError,
  RepairObjectRef,
  RepairResource,
} from '@stateful-apps/backstage-plugin-node';
import { ActionContext } from './ActionContext';

/** An object beside the app. */
export function objectRef(
  { run }: Pick<ActionContext, 'run'>,
  resource: RepairResource,
  name: string,
): RepairObjectRef {
  const { cluster, namespace } = run.ref;
  return { cluster, resource, namespace, name };
}

/** What is read of a pod's own object. */
export interface PodObject {
  metadata: {
    uid: string;
    labels?: Record<string, string>;
    deletionTimestamp?: string;
  };
  spec: Record<string, any> & { containers: Array<Record<string, any>> };
  status?: {
    podIP?: string;
    phase?: string;
    containerStatuses?: Array<{
      name: string;
      containerID?: string;
      state?: { running?: object; waiting?: { message?: string } };
    }>;
  };
}

/** A pod as the API server has it at this moment, which may be a second ahead of what is watched. */
export async function readPod(
  context: ActionContext,
  name: string,
): Promise<PodObject | undefined> {
  const { gateway, signal } = context;
  const ref = objectRef(context, 'pods', name);
  return (await gateway.getObject(ref, { signal })) as PodObject | undefined;
}

/** Whether the process in a pod is still the one that a plan means. */
export function runsAsPinned(
  { status }: PodObject,
  { container, containerId }: ServerPin,
): boolean {
  const now = status?.containerStatuses?.find(({ name }) => name === container);
  return now?.containerID === containerId && now?.state?.running !== undefined;
}

/**
 * The servers whose process is still the one that the plan means. Any other has
 * read its `peers.json`, also in the next pod, unless its data went with the
 * former one.
 */
export async function stillRunning(
  context: ActionContext,
  servers: readonly ServerPin[],
): Promise<ServerPin[]> {
  const pods = await Promise.all(
    servers.map(({ pod }) => readPod(context, pod)),
  );
  return servers.filter((server, index) => {
    const pod = pods[index];
    return pod?.metadata.uid === server.podUid && runsAsPinned(pod, server);
  });
}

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
