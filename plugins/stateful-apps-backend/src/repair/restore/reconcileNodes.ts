import {
  cleanText,
  ClientAgent,
  ConsulProbe,
  SnapshotDigest,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { isIP, isIPv6 } from 'node:net';
import { ActionContext, ActionHandler } from '../actions/ActionContext';
import { UnfinishedError } from '../actions/errors';
import { readPod } from '../actions/pods';
import { reconnectAgents } from '../actions/reconnectClients';
import { retryFor } from '../actions/retryFor';
import { runInServer } from '../actions/servers';
import { LEADER_RETRY_MS, openBackup, pickServer } from './backupSource';

type CatalogNode = SnapshotDigest['nodes'][number];

/** The catalog does not record an agent's gossip port, so Consul's default is assumed. */
const GOSSIP_PORT = 8301;

/** Limits the requests for pods. Gossip spreads from these agents to the others. */
const MAX_POD_LOOKUPS = 50;

const POD_NAME = /^[a-z0-9][a-z0-9.-]{0,252}$/;

/**
 * A restore brings back the backup's catalog. Its former servers block the
 * names of their successors, and its client agents may have no servers.
 */
export const reconcileNodes: ActionHandler<'reconcile-nodes'> = async (
  { backup: id },
  context,
) => {
  const backup = await openBackup(context, id);
  const { counts, app, trigger } = backup.manifest;
  if (!counts) {
    throw new UnfinishedError(
      "The backup's catalog cannot be decoded. Deregister the former servers, and restart client agents that have no servers.",
    );
  }
  const { nodes } = await backup.digest({ keys: [] });
  const probes = [...(context.inputs()?.probes.values() ?? [])].filter(
    (probe): probe is ConsulProbe => probe.kind === 'consul',
  );
  await deregisterFormerServers(context, nodes, probes);

  // Joining the agents of another cluster would merge the two gossip pools.
  const isOwn =
    stringifyAppRef(app) === stringifyAppRef(context.run.ref) &&
    !context.run.plan.backup?.isForeign &&
    trigger !== 'upload';
  if (!isOwn) {
    return 'The backup may be of another cluster, so its client agents were not contacted. Restart client agents that have no servers.';
  }
  return reconnectFormerClients(context, nodes, probes);
};

async function deregisterFormerServers(
  context: ActionContext,
  nodes: CatalogNode[],
  probes: ConsulProbe[],
): Promise<void> {
  const current = new Set(
    probes.flatMap(({ nodeId, raftServers = [] }) => [
      nodeId,
      ...raftServers.map(server => server.nodeId),
    ]),
  );
  const former = nodes.filter(
    ({ id, isServer }) => isServer && id && !current.has(id),
  );
  for (const { id: nodeId } of former) {
    await retryFor(context, LEADER_RETRY_MS, () =>
      runInServer(context, pickServer(context), {
        command: 'delete-node',
        nodeId,
      }),
    );
  }
  await context.note(`Former servers deregistered: ${former.length}.`);
}

/**
 * An address in the backup may belong to another cluster's agent by now. It is
 * joined only if the gossip key keeps strangers out, or if the pod with the
 * agent's name still has that address.
 */
async function reconnectFormerClients(
  context: ActionContext,
  nodes: CatalogNode[],
  probes: ConsulProbe[],
): Promise<string> {
  const members = new Map(
    probes
      .flatMap(probe => probe.members ?? [])
      .filter(({ role, status }) => role === 'client' && status === 'alive')
      .map(member => [member.name, member]),
  );
  const isEncrypted = probes.some(({ config }) => config?.encrypt);
  // External services are registered as nodes without an ID, and run no agent.
  const clients = nodes.filter(
    ({ id, isServer, address }) => id && !isServer && isIP(address),
  );
  const agents: ClientAgent[] = [];
  const unconfirmed: string[] = [];
  let lookups = 0;
  for (const { name, address } of clients) {
    const member = members.get(name);
    if (member) {
      agents.push(toAgent(name, member.address, member.port));
    } else if (
      isEncrypted ||
      (lookups++ < MAX_POD_LOOKUPS && (await hasPod(context, name, address)))
    ) {
      agents.push(toAgent(name, address, GOSSIP_PORT));
    } else {
      unconfirmed.push(cleanText(name, 100));
    }
  }
  if (clients.length === 0) return 'The backup has no client agents.';
  const result = await reconnectAgents(
    context,
    pickServer(context).pod,
    agents,
  );
  if (unconfirmed.length === 0) return result;
  throw new UnfinishedError(
    `${result} Client agents not contacted, because their addresses may have been reused: ${unconfirmed.length}, such as ${unconfirmed[0]}. Restart each one that still runs and is not a member.`,
  );
}

async function hasPod(
  context: ActionContext,
  name: string,
  address: string,
): Promise<boolean> {
  if (!POD_NAME.test(name)) return false;
  return (await readPod(context, name))?.status?.podIP === address;
}

function toAgent(name: string, ip: string, port: number): ClientAgent {
  return { name, address: `${isIPv6(ip) ? `[${ip}]` : ip}:${port}` };
}
