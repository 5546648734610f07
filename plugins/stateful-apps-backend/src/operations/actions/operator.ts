import { ServerPin } from '@stateful-apps/backstage-plugin-common';
import { ServerCommand } from '@stateful-apps/backstage-plugin-node';
import { ActionContext, ActionHandler } from './ActionContext';
import { retryFor } from './retryFor';
import { consulApiOf, runInServer, targetOf } from './servers';

/** A busy server may only answer the next probe. */
const ANSWER_MS = 15_000;
/**
 * Consul's errors for a change that an earlier attempt, an election or
 * autopilot has already made.
 */
const ALREADY_DONE =
  /cannot transfer leadership to itself|was not found in the Raft configuration/;

async function runOperatorCommand(
  context: ActionContext,
  server: ServerPin,
  command: ServerCommand,
): Promise<void> {
  const { ref } = context.run;
  const target = {
    ...targetOf(ref, server),
    ...consulApiOf(ref, context.inputs()),
  };
  try {
    await runInServer(context, target, command);
  } catch (error) {
    if (!ALREADY_DONE.test((error as Error).message)) throw error;
  }
}

export const removePeer: ActionHandler<'remove-peer'> = async (
  { server, nodeId },
  context,
) => {
  await runOperatorCommand(context, server, { command: 'remove-peer', nodeId });
  return `Removed the Raft peer ${nodeId}.`;
};

export const forceLeave: ActionHandler<'force-leave'> = async (
  { server, member },
  context,
) => {
  await runOperatorCommand(context, server, { command: 'force-leave', member });
  return `Forced member ${member} to leave.`;
};

export const transferLeader: ActionHandler<'transfer-leader'> = async (
  { server, toPod },
  context,
) => {
  const nodeId = await retryFor(context, ANSWER_MS, async () =>
    nodeIdIn(context, toPod),
  );
  const command = { command: 'transfer-leader', nodeId } as const;
  // The leader reaches a replaced server only once Raft has its new address.
  await retryFor(
    context,
    2 * ANSWER_MS,
    () => runOperatorCommand(context, server, command),
    { only: error => error.message.includes('cannot find peer') },
  );
  return `${server.pod} transferred leadership to ${toPod}.`;
};

/**
 * Read at run time, because a server without a volume gets a new node ID with
 * each pod.
 */
function nodeIdIn({ inputs }: ActionContext, name: string): string {
  const now = inputs();
  const pod = now?.pods.find(it => it.name === name);
  const probe = now?.probes.get(pod?.uid ?? '');
  if (probe?.kind === 'consul' && probe.nodeId) return probe.nodeId;
  throw new Error(`The server in ${name} does not report its node ID.`);
}
