import { createHash } from 'node:crypto';
import { CONSUL_VERSION } from '../consulVersion';
import { encodeMsgpack } from '../msgpack';
import { StateData } from './StateData';

/** Consul's type bytes of the records that are simulated. */
export const RECORD = {
  node: 0,
  key: 2,
  autopilot: 9,
  caConfig: 15,
  index: 16,
  token: 17,
};

/** Consul's tables whose last index is simulated. */
export const TABLES = {
  kvs: 'kvIndex',
  nodes: 'catalogIndex',
  'acl-tokens': 'aclIndex',
} as const;

export const MANAGEMENT_POLICY_ID = '00000000-0000-0000-0000-000000000001';

/** `state.bin` in Consul's layout: a msgpack header, then a type byte and a msgpack value per record. */
export function encodeState(state: StateData, datacenter = ''): Buffer {
  const { kvIndex, catalogIndex, aclIndex, autopilot, foreign } = state;
  const lastIndex = Math.max(kvIndex, catalogIndex, aclIndex);
  const parts = [encodeMsgpack({ LastIndex: lastIndex })];
  const add = (type: number, record: object) =>
    parts.push(Buffer.of(type), encodeMsgpack(record));

  for (const [name, node] of state.nodes) {
    const registration = {
      Datacenter: datacenter,
      ID: node.id,
      Node: name,
      Address: node.address,
      ...indexesOf(node),
    };
    const Meta = { version: CONSUL_VERSION };
    const Service = { ID: 'consul', Service: 'consul', Meta };
    const Check = { CheckID: 'serfHealth', Status: node.health };
    add(RECORD.node, registration);
    add(RECORD.node, { ...registration, Service });
    add(RECORD.node, { ...registration, Check });
  }
  for (const secret of state.managementTokens) {
    if (foreign?.secrets.includes(secret)) continue;
    add(RECORD.token, {
      AccessorID: accessorOf(secret),
      SecretID: secret,
      Description: 'Initial Management Token',
      Policies: [{ ID: MANAGEMENT_POLICY_ID }],
      ...indexesOf({ createIndex: aclIndex, modifyIndex: aclIndex }),
    });
  }
  for (const key of [...state.kv.keys()].sort()) {
    const entry = state.kv.get(key)!;
    add(RECORD.key, {
      Key: key,
      Flags: uint64(entry.flags),
      Value: entry.value === '' ? null : Buffer.from(entry.value, 'base64'),
      ...indexesOf(entry),
    });
  }
  if (autopilot) {
    add(RECORD.autopilot, {
      CleanupDeadServers: autopilot.cleanupDeadServers,
      MinQuorum: autopilot.minQuorum,
      ...indexesOf(autopilot),
    });
  }
  // A real Consul's own record is among the foreign ones.
  if (state.clusterId && !foreign)
    add(RECORD.caConfig, { ClusterID: state.clusterId });
  for (const [table, field] of Object.entries(TABLES)) {
    add(RECORD.index, { Key: table, Value: state[field] });
  }
  return Buffer.concat([...parts, ...(foreign?.records ?? [])]);
}

/** A UUID that is stable for a secret and does not reveal it. */
export function accessorOf(secret: string): string {
  return createHash('md5')
    .update(secret)
    .digest('hex')
    .replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

function indexesOf(record: { createIndex: number; modifyIndex: number }) {
  return { CreateIndex: record.createIndex, ModifyIndex: record.modifyIndex };
}

/** Flags are numbers here, so the largest value is rounded up to 2^64. */
function uint64(flags: number): bigint {
  if (flags >= 2 ** 64) return BigInt('0xffffffffffffffff');
  return BigInt(flags > 0 ? Math.trunc(flags) : 0);
}
