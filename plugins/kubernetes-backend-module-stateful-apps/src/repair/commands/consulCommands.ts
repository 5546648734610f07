import { CONSUL_RIGHTS } from '@stateful-apps/backstage-plugin-common/internal';
import {
  ContainerResult,
  NO_TOKEN,
} from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { changeOnce } from '../../apiServer/writes';
import { checkAclPermissions } from '../../consul/aclCheck';
import { ConsulApi, ConsulRequest, toResult } from '../../consul/api';
import { deregisterServices, readNodes } from '../../consul/catalog';
import { joinAgents, readAgents } from '../../consul/clientAgents';
import { deleteCatalogNode } from '../../consul/deleteCatalogNode';
import { destroySessions } from '../../consul/destroySessions';
import { digestRecords } from '../../consul/digests';
import { countKeys } from '../../consul/keys';
import { markerOf, markerPath, readMarker } from '../../consul/markers';
import { readHeap } from '../../consul/readHeap';
import { checkKeys, readKeyLimits, writeKeys } from '../../consul/writeKeys';
import { accessConfigKey } from '../consulRoute';
import {
  address,
  key,
  keyWrite,
  marker,
  MAX_OPERATIONS,
  nodeId,
  value,
} from '../schemas';
import { CommandCall, CommandDefinitions } from './CommandDefinition';

const RAFT_CLI = ['consul', 'operator', 'raft'];

/** The commands that Consul itself runs. Keys and session IDs may be secrets, so only their number is audited. */
export const CONSUL_COMMANDS = {
  'write-marker': {
    schema: z.object({ value, marker }),
    api: (api, it) =>
      change(api, { method: 'PUT', path: markerPath(it), body: it.value }),
    exec: it => ['consul', 'kv', 'put', markerOf(it), it.value],
  },
  'read-marker': { schema: z.object({ value, marker }), api: readMarker },
  'delete-marker': {
    schema: z.object({ marker }),
    api: (api, it) => change(api, { method: 'DELETE', path: markerPath(it) }),
    exec: it => ['consul', 'kv', 'delete', markerOf(it)],
    withoutCli: (api, it) =>
      writeKeys(api, { keys: [], deletes: [markerOf(it)] }),
  },
  'remove-peer': {
    schema: z.object({ nodeId }),
    api: (api, it) =>
      change(api, {
        method: 'DELETE',
        path: ['operator', 'raft', 'peer'],
        query: { id: it.nodeId },
      }),
    exec: it => [...RAFT_CLI, 'remove-peer', `-id=${it.nodeId}`],
  },
  'transfer-leader': {
    schema: z.object({ nodeId }),
    api: (api, it) =>
      change(api, {
        method: 'POST',
        path: ['operator', 'raft', 'transfer-leader'],
        query: { id: it.nodeId },
      }),
    exec: it => [...RAFT_CLI, 'transfer-leader', `-id=${it.nodeId}`],
  },
  'force-leave': {
    schema: z.object({
      member: z
        .string()
        .regex(/^\w[\w.-]{0,127}$/, 'is not a valid member name'),
    }),
    api: (api, { member }) =>
      change(api, { method: 'PUT', path: ['agent', 'force-leave', member] }),
    exec: ({ member }) => ['consul', 'force-leave', member],
  },
  'delete-node': {
    schema: z.object({ nodeId }),
    api: (api, it) => deleteCatalogNode(api, it.nodeId),
  },
  'digest-records': { schema: z.object({}), api: api => digestRecords(api) },
  'count-keys': { schema: z.object({}), api: api => countKeys(api) },
  'write-keys': {
    schema: z
      .object({
        keys: z.array(keyWrite).max(MAX_OPERATIONS),
        deletes: z.array(key).max(MAX_OPERATIONS),
        indexes: z.array(z.number().int().min(0)).optional(),
      })
      .refine(
        ({ keys, deletes }) => keys.length + deletes.length <= MAX_OPERATIONS,
        { path: ['keys'], error: `exceeds ${MAX_OPERATIONS} operations` },
      )
      .refine(
        ({ keys, deletes, indexes }) =>
          !indexes || indexes.length === keys.length + deletes.length,
        { path: ['indexes'], error: 'must have one index per operation' },
      ),
    audited: it => ({ keys: it.keys.length, deletes: it.deletes.length }),
    credential: 'snapshot',
    api: writeKeys,
  },
  'read-heap': { schema: z.object({}), api: api => readHeap(api) },
  'read-key-limits': { schema: z.object({}), api: api => readKeyLimits(api) },
  'check-keys': {
    schema: z.object({ keys: z.array(key).min(1).max(MAX_OPERATIONS) }),
    audited: ({ keys }) => ({ keys: keys.length }),
    api: (api, { keys }) => checkKeys(api, keys),
    // The proxy forwards no token that could be checked.
    local: async () => ({ exitCode: 0, stdout: '[]', stderr: '' }),
  },
  'destroy-sessions': {
    schema: z.object({ sessionIds: z.array(z.guid()).max(MAX_OPERATIONS) }),
    audited: ({ sessionIds }) => ({ sessionIds: sessionIds.length }),
    api: (api, { sessionIds }) => destroySessions(api, sessionIds),
  },
  'deregister-services': {
    schema: z.object({
      // Without a service ID, Consul would deregister the whole node.
      services: z
        .array(
          z.strictObject({
            node: z.string().min(1),
            serviceId: z.string().min(1),
          }),
        )
        .max(MAX_OPERATIONS),
    }),
    api: (api, { services }) => deregisterServices(api, services),
  },
  'read-nodes': { schema: z.object({}), api: api => readNodes(api) },
  'join-agents': {
    schema: z.object({ addresses: z.array(address).min(1).max(32) }),
    api: (api, { addresses }) => joinAgents(api, addresses),
  },
  'read-agents': { schema: z.object({}), api: api => readAgents(api) },
  'check-rights': {
    schema: z.object({ rights: z.array(z.enum(CONSUL_RIGHTS)).min(1) }),
    api: (api, { rights }) => checkAclPermissions(api, rights),
    local: async (call, { rights }) => noToken(call, rights),
  },
} satisfies Partial<CommandDefinitions>;

function change(
  api: ConsulApi,
  request: ConsulRequest,
): Promise<ContainerResult> {
  return changeOnce(() => api(request, toResult));
}

/** The result of `check-rights` for an app without a token. */
export function noToken(
  { upstream, target }: CommandCall,
  rights: readonly string[],
): ContainerResult {
  const at = accessConfigKey(upstream, target);
  const detail =
    upstream.secretProblem?.message ??
    `set repairToken of ${at} to a token with ${rights.join(', ')}`;
  return {
    exitCode: NO_TOKEN,
    stdout: '',
    stderr: `is missing: ${detail}`,
  };
}
