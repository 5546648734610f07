import { ServerPin } from '@stateful-apps/backstage-plugin-common';
import { ServerCommand } from '@stateful-apps/backstage-plugin-node';
import { ActionContext, ActionHandler } from './ActionContext';
import { retryFor } from './retryFor';
import { consulApiOf, runInServer, targetOf } from './servers';

/** A server that is busy answers the next question. */
const ANSWER_MS = 15_000;
/** How Consul refuses what is so already: by an earlier attempt, an election, or autopilot. */
const IS_SO =
  /cannot transfer leadership to itself|was not found in the Raft configuration/;

async function ask(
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
    if (!IS_SO.test((error as Error).message)) throw error;
  }
}

export const removePeer: ActionHandler<'remove-peer'> = async (
  { server, nodeId },
  context,
) => {
  await ask(context, server, { command: 'remove-peer', nodeId });
  return `Removed the Raft peer ${nodeId}.`;
};

export const forceLeave: ActionHandler<'force-leave'> = async (
  { server, member },
  context,
) => {
  await ask(context, server, { command: 'force-leave', member });
  return `Forced member ${member} to leave.`;
};

export const transferLeader: ActionHandler<'transfer-leader'> = async (
  { server, toPod },
  context,
) => {
  const nodeId = await retryFor(context, ANSWER_MS, async () =>
    nodeIdIn(context, toPod),
  );
  await ask(context, server, { command: 'transfer-leader', nodeId });
  return `${server.pod} transferred leadership to ${toPod}.`;
};

/** A server without a volume gets another id with each pod. */
function nodeIdIn({ inputs }: ActionContext, name: string): string {
  const now = inputs();
  const pod = now?.pods.find(it => it.name === name);
  const probe = now?.probes.get(pod?.uid ?? '');
  if (probe?.kind === 'consul' && probe.nodeId) return probe.nodeId;
  throw new Error(`The server in ${name} does not report its node ID.`);
}
