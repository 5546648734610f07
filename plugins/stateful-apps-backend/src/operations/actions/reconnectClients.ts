import { ClientAgent } from '@stateful-apps/backstage-plugin-common';
import { cleanText } from '@stateful-apps/backstage-plugin-common/internal';
import { RegisteredAgent } from '@stateful-apps/backstage-plugin-node';
import { LockLostError } from '../journal/RepairJournal';
import { ActionContext, ActionHandler } from './ActionContext';
import { UnfinishedError } from './errors';
import { restoreTarget } from './restorePath';
import { retryFor } from './retryFor';
import { runInServer } from './servers';

/**
 * An agent accepts a server's name at a new address 30 s after it saw the old
 * one fail, and syncs its services at least once a minute in small clusters.
 */
const RECONNECT_MS = 150_000;

/** Without heartbeats, an agent counts once it has been joined for longer than those 30 s. */
const UNOBSERVED_MS = 45_000;

/** Joins per attempt. Gossip spreads from these agents to the others. */
const BATCH = 16;

const MAX_NAMED = 10;

export const reconnectClients: ActionHandler<'reconnect-clients'> = async (
  { pod, agents },
  context,
) => {
  const { missing, problem } = await awaitAgents(context, pod, agents);
  const count = `Client agents reconnected: ${agents.length - missing.length} of ${agents.length}.`;
  if (missing.length === 0) return count;
  throw new UnfinishedError(
    `${count} No contact with a server: ${namesOf(missing)}. Restart each of these agents that still runs.${problem}`,
  );
};

/**
 * Has the server in `pod` join these client agents, and waits until each has
 * reached a server. Gossip does not prove that, and neither does a catalog
 * entry that came back with the snapshot: only a new entry or heartbeat does.
 *
 * @returns the agents that are not connected, and the last error as a sentence to append.
 */
export async function awaitAgents(
  context: ActionContext,
  pod: string,
  agents: readonly ClientAgent[],
): Promise<{ missing: ClientAgent[]; problem: string }> {
  if (agents.length === 0) return { missing: [], problem: '' };
  let missing = [...agents];
  let problem = '';
  let restored: Map<string, RegisteredAgent> | undefined;
  const since = context.clock.elapsed();
  const isConnected = ({ name, isAlive, heartbeat }: RegisteredAgent) => {
    const before = restored?.get(name);
    if (!isAlive || !before) return isAlive;
    return heartbeat === undefined
      ? context.clock.elapsed() - since >= UNOBSERVED_MS
      : heartbeat !== before.heartbeat;
  };
  const attempt = async () => {
    const target = restoreTarget(context, pod);
    const listed: RegisteredAgent[] = JSON.parse(
      await runInServer(context, target, { command: 'read-agents' }),
    );
    restored ??= new Map(listed.map(agent => [agent.name, agent]));
    // A restored node that is passing reserves its name, so its successor could never register.
    for (const { name, replacedNodeId: nodeId } of listed) {
      if (!nodeId) continue;
      await runInServer(context, target, { command: 'delete-node', nodeId });
      restored.delete(name);
    }
    const connected = new Set(listed.filter(isConnected).map(it => it.name));
    missing = missing.filter(({ name }) => !connected.has(name));
    if (missing.length === 0) return true;
    // Rotate, so that unreachable agents do not keep the others waiting.
    const batch = missing.slice(0, BATCH);
    missing = [...missing.slice(BATCH), ...batch];
    const addresses = batch.map(({ address }) => address);
    await runInServer(context, target, { command: 'join-agents', addresses });
    return false;
  };
  try {
    await retryFor(context, RECONNECT_MS, async () => {
      const isDone = await attempt().catch((error: Error) => {
        problem = ` Last error: ${error.message}`;
        throw error;
      });
      if (isDone) return;
      problem = '';
      throw new Error('Client agents are still missing.');
    });
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof LockLostError) throw error;
  }
  return { missing, problem };
}

function namesOf(agents: readonly ClientAgent[]): string {
  const names = agents.map(({ name }) => cleanText(name, 100)).sort();
  const more = names.length - MAX_NAMED;
  const named = names.slice(0, MAX_NAMED).join(', ');
  return more > 0 ? `${named} and ${more} more` : named;
}
