import { MsgpackReader } from '../msgpack';
import {
  accessorOf,
  MANAGEMENT_POLICY_ID,
  RECORD,
  TABLES,
} from './encodeState';
import { CatalogNode, EMPTY_STATE, KvEntry, StateData } from './StateData';

/** Reads `state.bin` of this cluster or of a real Consul. Throws if it is invalid. */
export function decodeState(state: Uint8Array): StateData {
  const bytes = Buffer.from(state);
  if (bytes.toString('latin1', 0, 1) === '{') return decodeJson(String(bytes));

  const kv = new Map<string, KvEntry>();
  const nodes = new Map<string, CatalogNode>();
  const managementTokens = new Set<string>();
  const data: StateData = { ...EMPTY_STATE, kv, nodes, managementTokens };
  const foreign = { records: [] as Uint8Array[], secrets: [] as string[] };

  const reader = new MsgpackReader(bytes);
  reader.value();
  while (reader.offset < bytes.length) {
    const start = reader.offset;
    const type = reader.byte();
    const record = reader.value();
    const raw = bytes.subarray(start, reader.offset);
    const indexes = {
      createIndex: record.CreateIndex ?? 0,
      modifyIndex: record.ModifyIndex ?? 0,
    };
    if (type === RECORD.key) {
      kv.set(String(record.Key), {
        value: record.Value?.toString('base64') ?? '',
        flags: record.Flags ?? 0,
        ...indexes,
      });
    } else if (type === RECORD.node) {
      const name = String(record.Node);
      const node = nodes.get(name) ?? {
        id: String(record.ID),
        address: String(record.Address),
        health: 'passing',
        ...indexes,
      };
      const { CheckID, Status } = record.Check ?? {};
      if (`${CheckID} ${Status}` === 'serfHealth critical') {
        node.health = 'critical';
      }
      nodes.set(name, node);
    } else if (type === RECORD.autopilot) {
      data.autopilot = {
        cleanupDeadServers: record.CleanupDeadServers,
        minQuorum: record.MinQuorum,
        ...indexes,
      };
    } else if (type === RECORD.caConfig) {
      data.clusterId = String(record.ClusterID);
      if (record.Provider) foreign.records.push(raw);
    } else if (type === RECORD.index) {
      const field = TABLES[String(record.Key) as keyof typeof TABLES];
      if (field) data[field] = record.Value;
    } else if (type === RECORD.token) {
      const secret = String(record.SecretID);
      const policies: Array<{ ID: Buffer }> = record.Policies ?? [];
      if (policies.some(({ ID }) => String(ID) === MANAGEMENT_POLICY_ID)) {
        managementTokens.add(secret);
      }
      if (String(record.AccessorID) !== accessorOf(secret)) {
        foreign.secrets.push(secret);
        foreign.records.push(raw);
      }
    } else {
      foreign.records.push(raw);
    }
  }
  return foreign.records.length > 0 ? { ...data, foreign } : data;
}

/** The format of earlier versions, whose snapshots users may have kept. */
function decodeJson(text: string): StateData {
  const { kv, nodes, managementTokens, ...indexes } = JSON.parse(text);
  return {
    ...indexes,
    kv: new Map<string, KvEntry>(kv),
    nodes: new Map<string, CatalogNode>(nodes),
    managementTokens: new Set<string>(managementTokens),
  };
}
