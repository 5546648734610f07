import {
  ContainerResult,
  RegisteredAgent,
} from '@stateful-apps/backstage-plugin-node';
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { ConsulApi, readJson, toFailedResult } from './api';

/** Serf's status of a live member. */
const ALIVE = 1;

const selfSchema = z.object({
  DebugConfig: z.object({ DisableCoordinates: z.boolean().optional() }),
});

const membersSchema = z.array(
  z.object({ Name: z.string(), Status: z.number() }),
);

const coordinatesSchema = z.array(
  z.object({ Node: z.string(), Coord: z.unknown() }),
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
 */
export async function readAgents(api: ConsulApi): Promise<ContainerResult> {
  // Read before the nodes: a coordinate that is missing because its node was
  // just reaped must not pass for a new heartbeat.
  const coordinates = await readCoordinates(api);
  if (coordinates && 'exitCode' in coordinates) return coordinates;
  const [members, nodes] = await Promise.all([
    readJson(api, { path: ['agent', 'members'] }, membersSchema),
    readJson(api, { path: ['catalog', 'nodes'] }, nodesSchema),
  ]);
  if ('exitCode' in members) return members;
  if ('exitCode' in nodes) return nodes;
  const alive = new Set(
    members.filter(({ Status }) => Status === ALIVE).map(({ Name }) => Name),
  );
  const agents = nodes
    .filter(node => Object.keys(node.TaggedAddresses ?? {}).length > 0)
    .map(
      ({ Node: name }): RegisteredAgent => ({
        name,
        isAlive: alive.has(name),
        heartbeat: coordinates && (coordinates.get(name) ?? ''),
      }),
    );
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
