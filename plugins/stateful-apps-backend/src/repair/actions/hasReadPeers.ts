import { ServerPin } from '@stateful-apps/backstage-plugin-common';
import { ActionContext } from './ActionContext';
import { runInServer } from './runIn';
import { targetOf } from './targetOf';

/**
 * Whether Consul has started again by the `peers.json` that it was given. The
 * API server may hear of that much later: until then its pod shows the container
 * of before, and what is run in that one gets into the new one.
 */
export async function hasReadPeers(
  context: ActionContext,
  server: ServerPin,
): Promise<boolean> {
  const { run, hold } = context;
  const command = { command: 'read-peers', fence: hold.fence } as const;
  return (
    (await runInServer(context, targetOf(run.ref, server), command)) === ''
  );
}
