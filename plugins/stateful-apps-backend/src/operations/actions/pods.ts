import { ServerPin } from '@stateful-apps/backstage-plugin-common';
import {
  GatewayError,
  RepairObjectRef,
  RepairResource,
} from '@stateful-apps/backstage-plugin-node';
import { PodObject } from '../../pods/podObject';
import { ActionContext } from './ActionContext';

/** A reference to an object in the app's namespace. */
export function objectRef(
  { run }: Pick<ActionContext, 'run'>,
  resource: RepairResource,
  name: string,
): RepairObjectRef {
  const { cluster, namespace } = run.ref;
  return { cluster, resource, namespace, name };
}

/**
 * Reads a pod from the API server, which can be a second ahead of the watch.
 */
export async function readPod(
  context: ActionContext,
  name: string,
): Promise<PodObject | undefined> {
  const { gateway, signal } = context;
  const ref = objectRef(context, 'pods', name);
  return (await gateway.getObject(ref, { signal })) as PodObject | undefined;
}

/** Whether the container that the plan pinned is still running. */
export function runsAsPinned(
  { status }: PodObject,
  { container, containerId }: ServerPin,
): boolean {
  const now = status?.containerStatuses?.find(({ name }) => name === container);
  return now?.containerID === containerId && now?.state?.running !== undefined;
}

/**
 * The servers whose pinned container is still running. Any other server has
 * read its `peers.json`, even in a new pod, unless its data was lost with the
 * old pod.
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

/**
 * Deletes the object with this UID. Does nothing if it is gone or another
 * object has its name.
 */
export async function deleteIfExists(
  context: ActionContext,
  { resource, name }: Pick<RepairObjectRef, 'resource' | 'name'>,
  options: {
    uid: string;
    gracePeriodSeconds?: number;
    evict?: boolean;
  },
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
