import { ServerPin } from '@stateful-apps/backstage-plugin-common';
import { ActionContext } from './ActionContext';
import { runAll } from './atOnce';
import { runInServer } from './runIn';
import { targetOf } from './targetOf';

/** Takes `peers.json` away again, before Consul reads it. */
export function unstagePeers(
  context: ActionContext,
  servers: readonly ServerPin[],
): Promise<void> {
  const { run, hold } = context;
  const command = { command: 'unstage-peers', fence: hold.fence } as const;
  return runAll(servers, server =>
    runInServer(context, targetOf(run.ref, server), command),
  );
}
