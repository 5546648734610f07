import {
  AppRef,
  AutoscalerFacts,
  ConsulRight,
  DryRunRequest,
  DryRunResult,
  PodStartFacts,
  QuotaFacts,
  RaftPeer,
} from '@stateful-apps/backstage-plugin-common';
import { AccessAttributes, ContainerResult } from './Gateway';

/**
 * The container to act on. Another pod or container with the same name gives
 * `conflict`.
 *
 * @public
 */
export interface RepairTarget {
  cluster: string;
  namespace: string;
  pod: string;
  podUid: string;
  container: string;
  /**
   * `containerStatuses[].containerID`. If absent, any instance of the container
   * in this pod is accepted.
   */
  containerId?: string;
  /** Where Consul keeps its data, as an absolute path in the container. */
  dataPath: string;
  /** Scheme of Consul's HTTP API. Default: `http`. */
  scheme?: 'http' | 'https';
  /** Port of Consul's HTTP API. Default: 8500. */
  port?: number;
  /** The TLS port of the same API, if known. */
  tlsPort?: number;
  /** The name in the server's certificate, if known. */
  serverName?: string;
  /** The pod's StatefulSet, which selects the configured token. */
  app?: string;
  /** `snapshot`: commands use the app's `snapshotToken`, if it has one, instead of its `repairToken`. */
  credential?: 'snapshot';
  /** The server's node ID. Saving `data` writes it to `node-id` if that file is missing. */
  nodeId?: string;
}

/** A key to write to Consul's KV store. @public */
export interface KeyWrite {
  key: string;
  /** Base64. */
  value: string;
  /** An unsigned 64-bit integer in decimal. */
  flags: string;
}

/** A catalog node that its agent has registered, now or before a restore. @public */
export interface RegisteredAgent {
  name: string;
  /** Whether the server sees it alive in gossip. */
  isAlive: boolean;
  /** Changes whenever the agent reports its network coordinate to a server. Absent if coordinates are disabled. */
  heartbeat?: string;
  /** The node's ID, if a live member with another ID has its name. That member cannot register until the node is deleted. */
  replacedNodeId?: string;
}

/** What `read-restore-facts` prints, as JSON. @public */
export interface RestoreFacts {
  /** Free space in the server's temp directory; absent if `df` does not report it. */
  tempFreeBytes?: number;
  /** Set if the temp directory is a tmpfs, whose files count against the memory limit. */
  isTempInMemory?: true;
  /** The app's `snapshotToken`; absent if the running agent has ACLs disabled. */
  token?: {
    /** The config entry that holds the token, for messages. */
    setting: string;
    /** Whether it is `acl.tokens.initial_management` in the agent's configuration; absent if that cannot be read. */
    isConfigured?: boolean;
    /** Whether Consul once created it from `initial_management`. Absent for an empty server. */
    isInitial?: boolean;
    /** Absent for an empty server. */
    accessorId?: string;
  };
}

/**
 * Exit code of `check-rights` if no token is configured for the server.
 *
 * @public
 */
export const NO_TOKEN = 2;

/**
 * Exit code of `check-rights` if the token lacks permissions, which `stdout` lists.
 *
 * @public
 */
export const WEAK_TOKEN = 3;

/**
 * The allowed repair commands in a Consul server's container. The gateway
 * validates their values, and no shell interprets them.
 *
 * A command with a `fence` is refused once an executor with a higher fence has
 * acted on the server. Fences must increase for as long as the server's data
 * exists, even if Backstage's database is lost.
 *
 * - `stage-peers`: writes `raft/peers.json` atomically, after a read-back.
 *   Refused if `raft/peers.info` is missing.
 * - `unstage-peers`: removes `raft/peers.json`.
 * - `read-peers`: prints `raft/peers.json`, or nothing if it is missing. Consul
 *   deletes the file after reading it and before it takes part in Raft.
 * - `restart-server`: stops Consul's process without leaving the cluster, and
 *   Kubernetes restarts it in the same pod. Does nothing without an unread
 *   `raft/peers.json`.
 * - `read-memory`: prints JSON: the container's `limitBytes` and `usedBytes`
 *   without the page cache, or `"unlimited"` or `"unknown"`.
 * - `read-heap`: prints the bytes that Consul has allocated on its heap, or `null`.
 * - `read-disk`: prints `df -Pk` for the data's disk, then `du -sk` for the data.
 * - `write-marker`: writes a marker key, which requires a quorum. `read-marker`
 *   fails unless both a leader with a quorum and this server have the value.
 *   `delete-marker` removes the key. The marker `restored` is a separate key
 *   that is written only into the data to restore, so it identifies that data.
 * - `digest-records`: prints digests of this server's own state, each on a line
 *   such as `nodes: 17 a94a8fe5`, after the index of the last change. Two
 *   servers that print the same line had the same data at that index. The KV
 *   store, including the marker, gets one line at once and one for each change
 *   in the next two seconds. A line ends at the colon if Consul does not return
 *   all records of that kind.
 * - `count-keys`: prints the number of keys from a consistent read, or `marked`
 *   if the marker `restored` is among them.
 * - `remove-peer`, `force-leave`, `transfer-leader`: Consul's commands with
 *   these names.
 * - `delete-node`: removes a node from the catalog by ID. Succeeds if the node
 *   does not exist.
 * - `check-rights`: fails, and prints what is missing, unless the token that is
 *   configured for this server has these ACL permissions. Exits with
 *   {@link WEAK_TOKEN}, or with {@link NO_TOKEN} if no token is configured.
 * - `read-version`: prints the output of `consul version`.
 * - `reload-certificate`: in a Consul that this plugin created, reloads the
 *   configuration. Fails unless the mounted certificate has this `line`.
 * - `read-pid`: prints the ID of the process that `restart-server` would stop.
 * - `read-restore-facts`: changes nothing. Fails unless the route that `load`
 *   takes reaches Consul, the temp directory is writable and, with ACLs, the
 *   `snapshotToken` is a management token ({@link NO_TOKEN} if there is none).
 *   Prints {@link RestoreFacts}. `isEmpty` marks a server that knows no token yet.
 * - `write-keys`: sets and deletes at most 64 keys in one transaction, with the
 *   `snapshotToken` if there is one. Consul accepts 512 KiB of JSON per
 *   transaction; send a larger key alone. `indexes` has the expected
 *   `ModifyIndex` of each key and then each delete, 0 for a new key. Keys that
 *   have changed are left out, and their positions printed as a JSON list.
 * - `read-key-limits`: prints `valueBytes` and `transactionBytes` as JSON.
 * - `check-keys`: prints a JSON list of the positions of the keys that the token
 *   may not write.
 * - `destroy-sessions`, `deregister-services`: succeed for those that do not exist.
 * - `read-nodes`: prints the catalog's `nodes` and the gossip `members` as JSON.
 * - `join-agents`: joins these gossip addresses and prints how many answered.
 * - `read-agents`: prints a JSON list of {@link RegisteredAgent}.
 *
 * If a token, a CA or a client certificate is configured, the gateway calls
 * Consul over verified TLS. Otherwise it runs the `consul` CLI in the container.
 *
 * @public
 */
export type ServerCommand =
  | { command: 'stage-peers'; peers: RaftPeer[]; fence: number }
  | {
      command: 'unstage-peers' | 'read-peers' | 'restart-server';
      fence: number;
    }
  | { command: 'read-memory' }
  | { command: 'read-heap' }
  | { command: 'read-disk' }
  | { command: 'read-pid' }
  | { command: 'read-version' }
  | { command: 'sync' }
  | { command: 'reload-certificate'; line: string }
  | { command: 'read-restore-facts'; isEmpty?: boolean }
  | {
      command: 'write-keys';
      keys: KeyWrite[];
      deletes: string[];
      indexes?: number[];
    }
  | { command: 'read-key-limits' }
  | { command: 'check-keys'; keys: string[] }
  | { command: 'destroy-sessions'; sessionIds: string[] }
  | {
      command: 'deregister-services';
      services: Array<{ node: string; serviceId: string }>;
    }
  | { command: 'read-nodes' }
  | { command: 'join-agents'; addresses: string[] }
  | { command: 'read-agents' }
  | { command: 'digest-records' }
  | { command: 'count-keys' }
  | { command: 'delete-marker'; marker?: 'restored' }
  | { command: 'write-marker'; value: string; marker?: 'restored' }
  | { command: 'read-marker'; value: string; marker?: 'restored' }
  | { command: 'remove-peer' | 'transfer-leader'; nodeId: string }
  | { command: 'delete-node'; nodeId: string }
  | { command: 'force-leave'; member: string }
  | { command: 'check-rights'; rights: readonly ConsulRight[] };

/**
 * - `data`: `raft` and `node-id`, as a gzipped tar archive.
 * - `snapshot`: a Consul snapshot, consistent if there is a leader.
 * - `stale-snapshot`: a snapshot of what this server has applied.
 * - `license`: the Consul Enterprise license; empty if the server has none.
 *
 * Snapshots use the `snapshotToken` of the target's `app`, if it has one.
 *
 * @public
 */
export type ServerContent = 'data' | 'snapshot' | 'stale-snapshot' | 'license';

/**
 * The resources whose objects a repair can access.
 *
 * - A created pod has only its image and emptyDir volumes: no Secret, PVC or token.
 * - A created PVC is empty: it names no volume and no data source.
 * - A StatefulSet is deleted without its pods and PVCs.
 * - A PersistentVolume must belong to a PVC of the namespace. A patch can only
 *   set its reclaim policy, and reserve it for that PVC's name.
 *
 * @public
 */
export type RepairResource =
  | 'pods'
  | 'services'
  | 'leases'
  | 'statefulsets'
  | 'controllerrevisions'
  | 'persistentvolumeclaims'
  | 'persistentvolumes'
  | 'volumesnapshots';

/** @public */
export interface RepairObjectRef {
  cluster: string;
  resource: RepairResource;
  namespace: string;
  name: string;
  /** The StatefulSet whose volume a write snapshots or restores. The gateway checks that the volume is its own. */
  app?: string;
}

/**
 * The part of the gateway that repairs apps. It uses the credential of
 * `statefulApps.repair.clusters`; namespaces that are not listed there are
 * `forbidden`. Writes are never retried: if the connection breaks, the error
 * says that the outcome is unknown.
 *
 * Failures are thrown as {@link GatewayError}.
 *
 * @public
 */
export interface RepairGateway {
  /** Whether the repair credential has this permission in the namespace. */
  reviewAccess(
    where: { cluster: string; namespace: string },
    attributes: Omit<AccessAttributes, 'namespace'>,
    options?: { signal?: AbortSignal },
  ): Promise<{ allowed: boolean; reason?: string }>;

  /**
   * Runs the command and waits for it to exit. A non-zero exit code is a
   * result, not an error.
   */
  run(
    target: RepairTarget,
    command: ServerCommand,
    options?: { signal?: AbortSignal },
  ): Promise<ContainerResult>;

  /**
   * Streams the content, and throws at the end if it is incomplete. A refusal
   * by the server gives `invalid`, with the server's message.
   */
  save(
    target: RepairTarget,
    content: ServerContent,
    options?: { signal?: AbortSignal },
  ): AsyncIterable<Uint8Array>;

  /**
   * Loads `data` or a `license` into an empty server that has not started yet,
   * or restores a `snapshot` through the leader. Incomplete content is
   * discarded. A refusal by the server gives `invalid`, with the server's
   * message.
   */
  load(
    target: RepairTarget,
    content: 'data' | 'snapshot' | 'license',
    bytes: AsyncIterable<Uint8Array>,
    options?: { signal?: AbortSignal },
  ): Promise<void>;

  /**
   * Checks the ConfigMaps and Secrets that a pod of this revision of the
   * StatefulSet needs. Changes nothing.
   */
  checkPodStart(
    app: AppRef,
    revision: string,
    options?: {
      signal?: AbortSignal;
      /** A running Consul server, whose keyring is compared with the revision's gossip key. */
      keyring?: {
        pod: string;
        podUid: string;
        container: string;
        dataDir: string;
      };
    },
  ): Promise<PodStartFacts>;

  /** The HorizontalPodAutoscalers that target the StatefulSet. */
  listAutoscalers(app: AppRef): Promise<AutoscalerFacts[]>;

  /** Asks the API server whether it admits a write in the app's namespace. Changes nothing. */
  dryRun(
    app: AppRef,
    write: DryRunRequest,
    options?: { signal?: AbortSignal },
  ): Promise<DryRunResult>;

  /** The limits of the ResourceQuotas in the app's namespace that have no scope. */
  listQuotas(
    app: AppRef,
    options?: { signal?: AbortSignal },
  ): Promise<QuotaFacts[]>;

  /** The object from the API server; `undefined` if it does not exist. */
  getObject(
    ref: RepairObjectRef,
    options?: { signal?: AbortSignal },
  ): Promise<unknown | undefined>;

  /** An existing object gives `conflict`. A dry run gives that only if the object is otherwise accepted. */
  createObject(
    ref: RepairObjectRef,
    object: object,
    options?: { signal?: AbortSignal; dryRun?: boolean },
  ): Promise<unknown>;

  /**
   * Applies a JSON merge patch. Its `metadata.resourceVersion` and
   * `metadata.uid` are preconditions; a mismatch gives `conflict`.
   */
  patchObject(
    ref: RepairObjectRef,
    patch: object,
    options?: { signal?: AbortSignal },
  ): Promise<unknown>;

  /**
   * Deletes the object with this UID. A missing object gives `not-found`, and a
   * different UID `conflict`.
   */
  deleteObject(
    ref: RepairObjectRef,
    options: {
      uid: string;
      gracePeriodSeconds?: number;
      /** For a pod: uses the Eviction API. A PodDisruptionBudget's refusal gives `throttled`. */
      evict?: boolean;
      /** Only runs admission. */
      dryRun?: true;
      signal?: AbortSignal;
    },
  ): Promise<void>;
}
