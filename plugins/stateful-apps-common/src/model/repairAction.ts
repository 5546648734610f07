/**
 * Identifies one pod by UID, so a replacement with the same name is not
 * touched.
 *
 * @public
 */
export interface PodPin {
  pod: string;
  podUid: string;
}

/** Identifies one Consul process by its pod, container and node ID. @public */
export interface ServerPin extends PodPin {
  container: string;
  /** `containerStatuses[].containerID`. */
  containerId: string;
  /** The server's Consul node ID. */
  nodeId: string;
  /** The data directory in the container. */
  dataPath: string;
}

/** An entry of `peers.json`. @public */
export interface RaftPeer {
  id: string;
  /** `ip:port` of the Raft transport. */
  address: string;
  non_voter: boolean;
}

/** A Consul client agent, as gossip knew it. @public */
export interface ClientAgent {
  /** Its node name. */
  name: string;
  /** `ip:port` of its LAN gossip. */
  address: string;
}

/**
 * What the plugin does in one step of a repair. Each action identifies all of
 * its targets, so repeating it changes nothing more.
 *
 * - `save-data`: stores an encrypted copy of each server's `raft` and `node-id`
 *   in the plugin's database, and reads it back. Fails without
 *   `raft/peers.info`, because Consul would then ignore `peers.json`.
 * - `save-snapshot`: stores a snapshot of a cluster that has a leader. If Consul
 *   requires a token for that, it copies this server's data instead.
 * - `recover-peers`: writes the same `peers.json` on every server, then restarts
 *   them in place within seconds.
 * - `prove-copy`: starts a rescue pod on the copy as the only server, and stores
 *   its consistent snapshot, which has a marker key. Fails unless the snapshot
 *   reaches the server's last Raft index and the restore's requirements are met.
 * - `hold-clients`, `release-clients`: adds `LABEL_HELD` to the selectors of
 *   these Services, so that they select no pods, or removes it.
 * - `delete-pods`: deletes the pods in order, each after the previous deletion
 *   was accepted. The default grace period is the pod's own; 0 force-deletes.
 *   With `evict`, it uses the Eviction API, unless RBAC denies that.
 * - `restore-snapshot`: restores the snapshot of `prove-copy` into the new
 *   cluster, unless the marker key exists. Reports how many keys it overwrites.
 * - `mend-catalog`: deregisters the catalog nodes with these IDs.
 * - `reconnect-clients`: the server in this pod joins these client agents. It is
 *   `unfinished` if any of them does not reach a server.
 * - `transfer-leader`: transfers leadership to the server now in `toPod`. Without
 *   a fixed target, a retry would transfer leadership a second time.
 * - `check-restore`, `safety-backup`: verify a stored backup and the path to
 *   Consul, and back up the current data. Neither changes Consul.
 * - `restore-backup`, `restore-keys`: replace all data, or the selected keys.
 * - `release-locks`: destroys the backup's sessions that had ended before the
 *   restore, which frees their locks.
 * - `reconcile-nodes`: deregisters the backup's nodes and service instances that
 *   are known to be dead, and reconnects its client agents.
 * - `verify-restore`: compares the cluster with the backup.
 * - `accept-loss`: clears the status of a data loss that the restore has fixed.
 * - `await`: waits for a condition, and changes nothing.
 * - `verify`: writes a key through the leader, reads it on every server, and
 *   compares their records. Fails if they differ, and is `unfinished` if they
 *   could not be compared.
 *
 * @public
 */
export type RepairAction =
  | { type: 'save-data'; servers: ServerPin[] }
  | { type: 'save-snapshot'; server: ServerPin }
  | { type: 'recover-peers'; servers: ServerPin[]; peers: RaftPeer[] }
  | { type: 'prove-copy'; server: ServerPin; rescuePod: string; image: string }
  | { type: 'hold-clients' | 'release-clients'; services: string[] }
  | {
      type: 'delete-pods';
      pods: PodPin[];
      gracePeriodSeconds?: number;
      evict?: true;
    }
  | { type: 'restore-snapshot'; pod: string }
  | { type: 'mend-catalog'; pod: string; nodeIds: string[] }
  | { type: 'reconnect-clients'; pod: string; agents: ClientAgent[] }
  | { type: 'remove-rescue'; rescuePod: string }
  | { type: 'remove-peer'; server: ServerPin; nodeId: string }
  | { type: 'force-leave'; server: ServerPin; member: string }
  | { type: 'transfer-leader'; server: ServerPin; toPod: string }
  | { type: 'delete-claim'; claim: string; claimUid: string }
  | {
      type: 'change-set';
      setUid: string;
      change:
        | { replicas: number }
        /** `from`: the revision before the restart. */
        | { restartedAt: string; from: string }
        /** Name of the ControllerRevision whose template is restored. */
        | { revision: string };
    }
  | {
      type: 'check-restore' | 'restore-keys' | 'verify-restore';
      backup: string;
      keys?: string[];
      prefix?: string;
    }
  | { type: 'safety-backup' }
  | {
      type: 'restore-backup' | 'release-locks' | 'reconcile-nodes';
      backup: string;
    }
  | { type: 'accept-loss'; setUid: string }
  | { type: 'await'; until: RepairCondition }
  | { type: 'verify' };

/**
 * What a step waits for.
 *
 * - `leader`: a leader that has a quorum.
 * - `voters`: every replica is an up-to-date voter.
 * - `ready`: every pod is ready and has the newest revision.
 *
 * @public
 */
export type RepairCondition = 'leader' | 'voters' | 'ready';
