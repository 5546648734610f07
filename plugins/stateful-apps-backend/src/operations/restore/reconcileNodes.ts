import { ClientAgent } from '@stateful-apps/backstage-plugin-common';
import { NodesAndMembers } from '@stateful-apps/backstage-plugin-common/internal';
import { CatalogEntry } from '@stateful-apps/engine/backups';
import {
  DeadNode,
  findDeadNodes,
  isSameGossipPool,
  isServed,
  Leftovers,
} from '@stateful-apps/engine/operations';
import chunk from 'lodash/chunk';
import { sleep } from '../../lib/clock';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import {
  digestLive,
  leftToOperator,
  openBackup,
  pickServer,
  runInLeader,
} from '../actions/backupSource';
import { UnfinishedError } from '../actions/errors';
import { awaitAgents } from '../actions/reconnectClients';
import { isOwnBackup, joinAbsentAgents, toAgent } from './joinAbsentAgents';
import { leftoversOf, noteWithNames, sessionDigest } from './report';

type Catalog = Map<string, CatalogEntry>;

/** The leader corrects the address of a member once a minute. */
const MOVED_MS = 90_000;
const POLL_MS = 3_000;

const BATCH = 64;

/**
 * A restore brings back the backup's catalog. Its dead nodes are served as
 * passing and block the names of their successors, and its client agents may
 * have no servers.
 */
export const reconcileNodes: ActionHandler<'reconcile-nodes'> = async (
  { backup: id },
  context,
) => {
  const backup = await openBackup(context, id);
  if (!backup.manifest.counts) {
    throw new UnfinishedError(
      "The backup's catalog cannot be decoded. Deregister the former servers, and restart client agents that have no servers.",
    );
  }
  const leftovers = leftoversOf(context);
  const isOwn = isOwnBackup(context, backup.manifest);
  const { catalog, clients, unreached, stillDead, isNewPool } =
    await leftToOperator(
      context,
      "Consul's catalog may serve dead addresses. Deregister each node that is not an alive member with the same node ID, and restart client agents that have no servers.",
      async () => {
        const saved = (await backup.digest({ keys: [] })).catalog;
        return {
          catalog: saved,
          ...(await cleanCatalog(context, saved, { leftovers, isOwn })),
        };
      },
    );
  // The plan's task restarts the chart's agents, which may have no valid token until then.
  const willRestart = context.run.plan.followUp !== undefined;
  const { missing, problem } = await awaitAgents(
    context,
    pickServer(context).pod,
    willRestart ? [] : clients,
  );

  // One connected client would spread the new servers to all others by gossip.
  // Most such clusters have no agents, so the note has no code and stays out of the result.
  if (!willRestart && isNewPool && clients.length + unreached.length === 0) {
    await context.note(
      'No client agent was found. If any joined after the backup, restart those that log "No known Consul servers".',
    );
  }

  const isUnknown =
    !leftovers && [...catalog.values()].some(it => it.services.size > 0);
  const left: Array<[string, string[], string]> = [
    [
      'No contact with a server',
      missing.map(({ name }) => name),
      `Restart each of these agents that still runs, and check that its ACL token is in the backup.${problem}`,
    ],
    [
      'Client agents not contacted, because they did not answer or their addresses may have been reused',
      isOwn && !willRestart ? unreached : [],
      'Restart each one that still runs and is not a member.',
    ],
    [
      'Nodes with running sessions that are still registered at an old address',
      stillDead,
      'Deregister them, which also ends their sessions.',
    ],
    [
      'Service instances without an agent that were failing, but are passing in the backup',
      leftovers?.failingServices ?? [],
      'Check them, and deregister those that are down.',
    ],
    [
      'Service instances without an agent that had moved, and are back at their earlier address',
      leftovers?.movedServices ?? [],
      'Register each at its current address.',
    ],
  ];
  const found = left.filter(([, names]) => names.length > 0);
  const isUnfinished = found.length > 0 || isUnknown;
  const hasSkippedAgents = !isOwn && unreached.length > 0;
  const ofClients = willRestart
    ? `Client agents to restart afterwards: ${clients.length}.`
    : `Client agents reconnected: ${clients.length - missing.length} of ${clients.length}.`;
  const result = await noteWithNames(
    context,
    count =>
      [
        clients.length > 0 ? ofClients : 'No client agent is a member.',
        hasSkippedAgents &&
          'The backup may be of another cluster, so its client agents were not contacted. Restart client agents that have no servers.',
        ...found.map(
          ([what, names, fix]) => `${what}: ${count(names)}. ${fix}`,
        ),
        isUnknown &&
          "The cluster could not be compared before the restore. Check Consul's catalog for service instances that have ended since the backup.",
      ]
        .filter(Boolean)
        .join(' '),
    // The run's result quotes an unfinished step anyway.
    hasSkippedAgents && !isUnfinished ? 'clients-unknown' : undefined,
  );
  if (isUnfinished) throw new UnfinishedError(result);
  return result;
};

/** Removes what is known to be dead, and finds the client agents to wait for. */
async function cleanCatalog(
  context: ActionContext,
  catalog: Catalog,
  { leftovers, isOwn }: { leftovers?: Leftovers; isOwn: boolean },
): Promise<{
  clients: ClientAgent[];
  unreached: string[];
  stillDead: string[];
  isNewPool: boolean;
}> {
  const ended = new Set(leftovers?.endedSessions);
  // Deregistering a node ends its sessions. A moved agent's can still run, and
  // one without health checks outlives its agent if a client renews it elsewhere.
  const mustWait = ({ cause, entry }: DeadNode) =>
    (cause === 'moved' || leftovers !== undefined) &&
    entry.sessions.some(session => !ended.has(sessionDigest(session)));
  const removed = new Map<string, DeadNode>();
  // The leader registers a failed member again, as critical and without services.
  const deadIn = (state: NodesAndMembers) =>
    findDeadNodes(catalog, state).filter(({ name }) => !removed.has(name));
  const deregister = async (nodes: DeadNode[]) => {
    for (const node of nodes.filter(it => !mustWait(it))) {
      const nodeId = node.entry.id;
      await runInLeader(context, { command: 'delete-node', nodeId });
      removed.set(node.name, node);
    }
  };

  let state = await readNodes(context);
  await deregister(
    deadIn(state).filter(it => it.cause !== 'absent' || it.entry.isServer),
  );
  const services = await deregisterServices(context, catalog, leftovers);

  // From the backup, because the leader may have removed them from the catalog already.
  const absentIn = ({ members }: NodesAndMembers) => {
    const names = new Set(members.map(({ name }) => name));
    return [...catalog].filter(
      ([name, it]) => it.hasAgent && !it.isServer && !names.has(name),
    );
  };
  const isSamePool = ({ members }: NodesAndMembers) =>
    isSameGossipPool(catalog, members);
  const running =
    isOwn && !isSamePool(state)
      ? await joinAbsentAgents(context, absentIn(state))
      : [];

  const since = context.clock.elapsed();
  for (;;) {
    state = await readNodes(context);
    await deregister(deadIn(state));
    const isLate = context.clock.elapsed() - since >= MOVED_MS;
    if (deadIn(state).length === 0 || isLate) break;
    await sleep(context.clock, POLL_MS, context.signal);
    context.signal.throwIfAborted();
  }
  const namesOf = (isServer: boolean) =>
    [...removed.values()]
      .filter(({ entry }) => entry.isServer === isServer)
      .map(({ name, entry }) => `${name} at ${entry.address}`);
  await noteWithNames(
    context,
    count =>
      `Former servers deregistered: ${count(namesOf(true))}. Dead client nodes deregistered: ${count(namesOf(false))}. Stale service instances deregistered: ${count(services)}.`,
  );

  const members = state.members
    .filter(({ role, status }) => role === 'client' && status === 'alive')
    .map(({ name, address, port }) => toAgent(name, address, port));
  const clients = new Map([...running, ...members].map(it => [it.name, it]));
  return {
    clients: [...clients.values()],
    unreached: (isSamePool(state) ? [] : absentIn(state))
      .map(([name]) => name)
      .filter(name => !clients.has(name)),
    stillDead: deadIn(state).map(({ name }) => name),
    isNewPool: !isSamePool(state),
  };
}

async function readNodes(context: ActionContext): Promise<NodesAndMembers> {
  return JSON.parse(await runInLeader(context, { command: 'read-nodes' }));
}

/** Deregisters the stale instances that their agents have not corrected yet. Returns their names. */
async function deregisterServices(
  context: ActionContext,
  saved: Catalog,
  { staleServices = [] }: Partial<Leftovers> = {},
): Promise<string[]> {
  if (staleServices.length === 0) return [];
  const { catalog } = await digestLive(context, { keys: [] });
  const names: string[] = [];
  const served = staleServices.filter(({ node, serviceId }) => {
    const { name, endpoint } = saved.get(node)!.services.get(serviceId)!;
    return isServed(catalog.get(node), serviceId, endpoint) && names.push(name);
  });
  for (const services of chunk(served, BATCH)) {
    await runInLeader(context, { command: 'deregister-services', services });
  }
  return names;
}
