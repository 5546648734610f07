/** @public */
export interface KvEntry {
  /** Base64. */
  value: string;
  flags: number;
  createIndex: number;
  modifyIndex: number;
}

/** @public */
export interface CatalogNode {
  id: string;
  address: string;
  /** Of the check by which gossip tells that the node is there. */
  health: 'passing' | 'critical';
  createIndex: number;
  modifyIndex: number;
}

/** What of autopilot can be set here. @public */
export interface AutopilotSettings {
  cleanupDeadServers: boolean;
  /** Voters that no clean-up goes below; 0 for no limit. */
  minQuorum: number;
}

/** @public */
export interface KeptAutopilotSettings extends AutopilotSettings {
  createIndex: number;
  modifyIndex: number;
}

/** What raft replicates: all of it is immutable. @public */
export interface StateData {
  kv: ReadonlyMap<string, KvEntry>;
  /** Of the last entry that changed a key, or took one away. */
  kvIndex: number;
  /** By node name. */
  nodes: ReadonlyMap<string, CatalogNode>;
  /** Of the last entry that changed a node or its service, or took one away. */
  catalogIndex: number;
  /** Secrets of the tokens that may do everything; there are no others. */
  managementTokens: ReadonlySet<string>;
  /** Of the last entry that made one. */
  aclIndex: number;
  /** The first leader's own, until somebody sets others. */
  autopilot?: KeptAutopilotSettings;
  /** Records from a real Consul's snapshot that are not simulated, and the secrets of their tokens. They only pass into later snapshots. */
  foreign?: { records: readonly Uint8Array[]; secrets: readonly string[] };
}

/** One entry of the log. @public */
export type StateCommand =
  | { kind: 'noop' }
  | { kind: 'kv-set'; key: string; value: string; flags: number; cas?: number }
  | { kind: 'kv-delete'; key: string; recurse: boolean; cas?: number }
  | { kind: 'register'; name: string; id: string; address: string }
  | { kind: 'node-failed'; name: string; id: string }
  | { kind: 'deregister'; name: string; id?: string }
  | { kind: 'acl-bootstrap'; secret: string }
  | { kind: 'autopilot'; settings: AutopilotSettings; cas?: number };

/** @public */
export const EMPTY_STATE: StateData = {
  kv: new Map(),
  kvIndex: 0,
  nodes: new Map(),
  catalogIndex: 0,
  managementTokens: new Set(),
  aclIndex: 0,
};
