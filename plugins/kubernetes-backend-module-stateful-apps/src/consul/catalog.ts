import {
  ConsulMemberFacts,
  NodesAndMembers,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ContainerResult } from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { ConsulApi, DONE, readJson, sendChange } from './api';

/** By Serf's status code. */
const STATUSES = ['none', 'alive', 'leaving', 'left', 'failed'] as const;

const membersSchema = z.array(
  z.object({
    Name: z.string(),
    Addr: z.string().default(''),
    Port: z.number().default(0),
    Status: z.number(),
    Tags: z.record(z.string(), z.string()).nullish(),
  }),
);

const nodesSchema = z.array(
  z.object({ Node: z.string(), ID: z.string(), Address: z.string() }),
);

/** The gossip members, as this server sees them. */
export async function readMembers(
  api: ConsulApi,
): Promise<ConsulMemberFacts[] | ContainerResult> {
  const path = ['agent', 'members'];
  const members = await readJson(api, { path }, membersSchema);
  if ('exitCode' in members) return members;
  return members.map(({ Name, Addr, Port, Status, Tags }) => ({
    name: Name,
    address: Addr,
    port: Port,
    status: STATUSES[Status] ?? 'none',
    role: Tags?.role === 'consul' ? 'server' : 'client',
    nodeId: Tags?.id,
  }));
}

/** Prints the catalog's nodes and the gossip members. */
export async function readNodes(api: ConsulApi): Promise<ContainerResult> {
  const path = ['catalog', 'nodes'];
  const nodes = await readJson(api, { path }, nodesSchema);
  if ('exitCode' in nodes) return nodes;
  const members = await readMembers(api);
  if ('exitCode' in members) return members;
  // Consul filters the list by ACLs without an error. Every node would look dead.
  if (members.length === 0) {
    const stderr = 'Consul lists no members: the token lacks node:read.';
    return { exitCode: 1, stdout: '', stderr };
  }
  const result: NodesAndMembers = {
    nodes: nodes.map(it => ({ name: it.Node, id: it.ID, address: it.Address })),
    members,
  };
  return { ...DONE, stdout: JSON.stringify(result) };
}

/** Removes service instances and their checks. Consul accepts an instance that does not exist. */
export async function deregisterServices(
  api: ConsulApi,
  services: ReadonlyArray<{ node: string; serviceId: string }>,
): Promise<ContainerResult> {
  for (const { node, serviceId } of services) {
    const result = await sendChange(api, {
      method: 'PUT',
      path: ['catalog', 'deregister'],
      body: JSON.stringify({ Node: node, ServiceID: serviceId }),
    });
    if (result.exitCode !== 0) return result;
  }
  return DONE;
}
