import { ServerPin } from '@stateful-apps/backstage-plugin-common';
import { ActionContext } from './ActionContext';
import { readPod } from './pods';
import { runsAsPinned } from './runsAsPinned';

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
