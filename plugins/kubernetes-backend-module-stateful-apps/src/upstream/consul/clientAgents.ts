import { ContainerResult } from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { ConsulApi } from './ConsulApi';
import { readJson } from './readJson';
import { refusalOf } from './refusalOf';

/** Serf's status of a live member. */
const ALIVE = 1;

const membersSchema = z.array(
  z.object({
    Name: z.string(),
    Status: z.number(),
    Tags: z.object({ role: z.string().optional() }).nullish(),
  }),
);

const nodesSchema = z.array(
  z.object({
    Node: z.string(),
    TaggedAddresses: z.record(z.string(), z.unknown()).nullish(),
  }),
);

/** Joins each address and prints how many answered. Fails only if none did. */
export async function joinAgents(
  api: ConsulApi,
  addresses: readonly string[],
): Promise<ContainerResult> {
  const refusals = await Promise.all(
    addresses.map(address =>
      api(
        { method: 'PUT', path: ['agent', 'join', encodeURIComponent(address)] },
        async response => {
          if (response.statusCode !== 200) return refusalOf(response);
          response.resume();
          return undefined;
        },
      ),
    ),
  );
  const joined = refusals.filter(refusal => !refusal).length;
  const [first] = refusals;
  if (joined === 0 && first) return first;
  return { exitCode: 0, stdout: String(joined), stderr: '' };
}

/**
 * Prints the names of the connected client agents. Gossip alone does not prove
 * that an agent reaches a server. The leader registers a new member without
 * tagged addresses; only the agent's own sync adds them.
 */
export async function readAgents(api: ConsulApi): Promise<ContainerResult> {
  const [members, nodes] = await Promise.all([
    readJson(api, { path: ['agent', 'members'] }, membersSchema),
    readJson(api, { path: ['catalog', 'nodes'] }, nodesSchema),
  ]);
  if ('exitCode' in members) return members;
  if ('exitCode' in nodes) return nodes;
  const synced = new Set(
    nodes
      .filter(node => Object.keys(node.TaggedAddresses ?? {}).length > 0)
      .map(node => node.Node),
  );
  const names = members
    .filter(({ Status, Tags }) => Status === ALIVE && Tags?.role !== 'consul')
    .map(member => member.Name)
    .filter(name => synced.has(name));
  return { exitCode: 0, stdout: JSON.stringify(names), stderr: '' };
}
