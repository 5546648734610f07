import {
  ContainerResult,
  RegisteredAgent,
} from '@stateful-apps/backstage-plugin-node';
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { ConsulApi, readJson, toFailedResult } from './api';
import { readMembers } from './catalog';

const selfSchema = z.object({
  DebugConfig: z.object({ DisableCoordinates: z.boolean().optional() }),
});

const coordinatesSchema = z.array(
  z.object({ Node: z.string(), Coord: z.unknown() }),
);

const nodesSchema = z.array(
  z.object({
    Node: z.string(),
    ID: z.string().optional(),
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
          if (response.statusCode !== 200) return toFailedResult(response);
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
 * Prints the nodes that their own agents have registered. The leader registers
 * a new gossip member without tagged addresses; only the agent's sync adds them.
 * Also prints the nodes whose name a live member with another node ID has.
 */
export async function readAgents(api: ConsulApi): Promise<ContainerResult> {
  // Read before the nodes: a coordinate that is missing because its node was
  // just reaped must not pass for a new heartbeat.
  const coordinates = await readCoordinates(api);
  if (coordinates && 'exitCode' in coordinates) return coordinates;
  const [members, nodes] = await Promise.all([
    readMembers(api),
    readJson(api, { path: ['catalog', 'nodes'] }, nodesSchema),
  ]);
  if ('exitCode' in members) return members;
  if ('exitCode' in nodes) return nodes;
  const alive = new Map(
    members.filter(it => it.status === 'alive').map(it => [it.name, it.nodeId]),
  );
  const agents = nodes.flatMap<RegisteredAgent>(node => {
    const { Node: name, ID: id } = node;
    const memberId = alive.get(name);
    if (id && memberId && id !== memberId) {
      return [{ name, isAlive: false, replacedNodeId: id }];
    }
    if (Object.keys(node.TaggedAddresses ?? {}).length === 0) return [];
    const heartbeat = coordinates && (coordinates.get(name) ?? '');
    return [{ name, isAlive: alive.has(name), heartbeat }];
  });
  return { exitCode: 0, stdout: JSON.stringify(agents), stderr: '' };
}

/** A short digest of each node's coordinate; `undefined` unless coordinates are enabled. */
async function readCoordinates(
  api: ConsulApi,
): Promise<Map<string, string> | ContainerResult | undefined> {
  const self = await readJson(api, { path: ['agent', 'self'] }, selfSchema);
  if ('exitCode' in self) return self;
  if (self.DebugConfig.DisableCoordinates !== false) return undefined;
  const path = ['coordinate', 'nodes'];
  const all = await readJson(api, { path }, coordinatesSchema);
  if ('exitCode' in all) return all;
  const digest = (value: unknown) =>
    createHash('sha256')
      .update(JSON.stringify([value]))
      .digest('hex')
      .slice(0, 12);
  return new Map(all.map(({ Node, Coord }) => [Node, digest(Coord)]));
}
