import { ConsulRight, RaftPeer } from '@stateful-apps/backstage-plugin-common';
import { AccessAttributes, ContainerResult } from './Gateway';

/** The container in which something is done; another pod or container of these names is a `conflict`. @public */
export interface RepairTarget {
  cluster: string;
  namespace: string;
  pod: string;
  podUid: string;
  container: string;
  /** `containerStatuses[].containerID`; left out where any of this pod's will do. */
  containerId?: string;
  /** Where Consul keeps its data, as an absolute path in the container. */
  dataPath: string;
  /** Of Consul's HTTP API; `http` if left out. */
  scheme?: 'http' | 'https';
  /** Of the same; 8500 if left out. */
  port?: number;
  /** Port at which the same is served by TLS, where that is known. */
  tlsPort?: number;
  /** The name in its certificate, where that is known. */
  serverName?: string;
  /** Its StatefulSet, by which the configuration has a token for it. */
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
}

/** What `read-restore-facts` prints, as JSON. @public */
export interface RestoreFacts {
  /** Free space in the server's temp directory; absent if `df` does not report it. */
  tempFreeBytes?: number;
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

/** How `check-rights` ends where the configuration has no token for a server. @public */
export const NO_TOKEN = 2;

/**
 * What may be run in a Consul server's container to repair it, by name. Values
 * are checked by the gateway and never read by a shell.
 *
 * What has a `fence` is refused where an executor with a higher one has been. Its
 * numbers have to grow as long as the data live, whatever becomes of our database.
 *
 * - `stage-peers`: puts `raft/peers.json` in place at once and whole, and reads
 *   it back. Refused where `raft/peers.info` is missing.
 * - `unstage-peers`: takes it away again.
 * - `read-peers`: prints it, and nothing where there is none: Consul deletes it
 *   once it has read it, and before it takes part in anything.
 * - `restart-server`: ends Consul's process, which does not leave its cluster;
 *   Kubernetes starts it again in the same pod. Does nothing where there is no
 *   `raft/peers.json` to be read.
 * - `read-disk`: prints what `df -Pk` has of the disk under the data, and then
 *   how much of it they take, as `du -sk` does.
 * - `write-marker`: a key of our own, written with the consent of a quorum;
 *   `read-marker` fails unless both a leader that a quorum still follows and this
 *   server itself have this value; `delete-marker` leaves nothing behind. The
 *   marker `restored` is another key: it is written into what is to be restored
 *   alone, so that whoever has it has that.
 * - `digest-records`: digests of what this server itself has, each on a line such
 *   as `nodes: 17 a94a8fe5`, with the index of the last change before it. Two
 *   servers that print the same line had the same at that index. Of keys and
 *   values, the marker included, there is one line at once, and one for each
 *   change in the next two seconds. Where Consul does not tell all of a kind, its
 *   line ends with the colon.
 * - `count-keys`: the number of keys that a quorum has, or `marked` where the
 *   marker `restored` is among them.
 * - `remove-peer`, `force-leave`, `transfer-leader`: as Consul's operator
 *   commands of these names.
 * - `delete-node`: takes one node out of the catalog, by its id; one that is not
 *   there is no failure.
 * - `check-rights`: fails unless the configuration has a token for this server
 *   that has them, and says what is missing; with exit code {@link NO_TOKEN}
 *   where there is none at all.
 * - `read-pid`: prints the ID of the process that `restart-server` would end.
 * - `read-restore-facts`: changes nothing. Fails unless the route that `load`
 *   takes reaches Consul, the temp directory is writable and, with ACLs, the
 *   `snapshotToken` is a management token ({@link NO_TOKEN} if there is none).
 *   Prints {@link RestoreFacts}. `isEmpty` marks a server that knows no token yet.
 * - `write-keys`: sets and deletes at most 64 keys in one transaction, with the
 *   `snapshotToken` if there is one. Consul accepts 512 KiB of JSON per
 *   transaction; send a larger key alone.
 * - `join-agents`: joins these gossip addresses and prints how many answered.
 * - `read-agents`: prints a JSON list of {@link RegisteredAgent}.
 *
 * Where the configuration has such a token, Consul is asked with it, by verified
 * TLS; so it is without one where the configuration has an authority or a
 * certificate alone. Else it is asked by its own program in the container.
 *
 * @public
 */
export type ServerCommand =
  | { command: 'stage-peers'; peers: RaftPeer[]; fence: number }
  | {
      command: 'unstage-peers' | 'read-peers' | 'restart-server';
      fence: number;
    }
  | { command: 'read-disk' }
  | { command: 'read-pid' }
  | { command: 'read-restore-facts'; isEmpty?: boolean }
  | { command: 'write-keys'; keys: KeyWrite[]; deletes: string[] }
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
 * - `snapshot`: Consul's own, consistent where there is a leader.
 * - `stale-snapshot`: what this server alone has applied.
 * - `license`: the Consul Enterprise license; empty if the server has none.
 *
 * Snapshots use the `snapshotToken` of the target's `app`, if it has one.
 *
 * @public
 */
export type ServerContent = 'data' | 'snapshot' | 'stale-snapshot' | 'license';

/**
 * The resources of which a repair touches single objects: only claims and pods
 * are deleted, and only Leases and pods created. A pod that is created has its
 * image and emptyDirs, and nothing of its namespace: no Secret, claim or token.
 *
 * @public
 */
export type RepairResource =
  | 'pods'
  | 'services'
  | 'leases'
  | 'statefulsets'
  | 'controllerrevisions'
  | 'persistentvolumeclaims';

/** @public */
export interface RepairObjectRef {
  cluster: string;
  resource: RepairResource;
  namespace: string;
  name: string;
}

/**
 * The part of the road that repairs apps. It goes with the credential of
 * `statefulApps.repair.clusters`, and only into the namespaces that are named
 * there; elsewhere it is `forbidden`. A write is sent once: where the
 * connection breaks, the error says that nobody knows whether it was done.
 *
 * Failures are thrown as {@link GatewayError}.
 *
 * @public
 */
export interface RepairGateway {
  /** Whether the repair credential has this right in the namespace. */
  reviewAccess(
    where: { cluster: string; namespace: string },
    attributes: Omit<AccessAttributes, 'namespace'>,
    options?: { signal?: AbortSignal },
  ): Promise<{ allowed: boolean; reason?: string }>;

  /** Runs it and waits for its end. An exit code other than 0 is an answer, not an error. */
  run(
    target: RepairTarget,
    command: ServerCommand,
    options?: { signal?: AbortSignal },
  ): Promise<ContainerResult>;

  /** The content as it comes; throws at its end unless it is whole. What the server refuses to give is `invalid`, in its own words. */
  save(
    target: RepairTarget,
    content: ServerContent,
    options?: { signal?: AbortSignal },
  ): AsyncIterable<Uint8Array>;

  /**
   * Puts `data` or a `license` into an empty server that does not run yet, or restores a
   * `snapshot` through a leader. Nothing is taken of content that breaks off;
   * what the server does not take is `invalid`, in its own words.
   */
  load(
    target: RepairTarget,
    content: 'data' | 'snapshot' | 'license',
    bytes: AsyncIterable<Uint8Array>,
    options?: { signal?: AbortSignal },
  ): Promise<void>;

  /** The object as the API server has it; `undefined` where there is none. */
  getObject(
    ref: RepairObjectRef,
    options?: { signal?: AbortSignal },
  ): Promise<unknown | undefined>;

  /** One that exists already is a `conflict`. */
  createObject(
    ref: RepairObjectRef,
    object: object,
    options?: { signal?: AbortSignal },
  ): Promise<unknown>;

  /** A JSON merge patch; `metadata.resourceVersion` or `metadata.uid` in it are preconditions, and else a `conflict`. */
  patchObject(
    ref: RepairObjectRef,
    patch: object,
    options?: { signal?: AbortSignal },
  ): Promise<unknown>;

  /** Deletes the object with this uid and none other; one that is gone is `not-found`, another uid a `conflict`. */
  deleteObject(
    ref: RepairObjectRef,
    options: {
      uid: string;
      gracePeriodSeconds?: number;
      signal?: AbortSignal;
    },
  ): Promise<void>;
}
