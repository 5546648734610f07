/** The one pod that is meant: another of its name is not touched. @public */
export interface PodPin {
  pod: string;
  podUid: string;
}

/** The one process that is meant, in the one container of the one pod. @public */
export interface ServerPin extends PodPin {
  container: string;
  /** `containerStatuses[].containerID`. */
  containerId: string;
  /** Consul's id of the server. */
  nodeId: string;
  /** Where it keeps its data, in the container. */
  dataPath: string;
}

/** A server as `peers.json` names it. @public */
export interface RaftPeer {
  id: string;
  /** `ip:port` of the raft transport. */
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
 * What the plugin does in one step of a repair. Each names all that it may
 * touch, so that doing it again does nothing more: what was meant is gone then.
 *
 * - `save-data`: copies of each server's `raft` and `node-id` go into the
 *   plugin's database, encrypted, and are read back. A copy without
 *   `raft/peers.info` fails: Consul would not read `peers.json` then.
 * - `save-snapshot`: the same with a snapshot of a cluster that has a leader.
 *   Where Consul does not give it, as it wants a token for it, a copy of this
 *   server's data is kept.
 * - `recover-peers`: every server gets the same `peers.json`, and once all have
 *   it they are restarted where they are, within seconds.
 * - `prove-copy`: a pod of its own starts on the copy, leads alone, and gives a
 *   consistent snapshot, which is kept beside the copy, with a key of ours in it.
 *   Fails unless the snapshot reaches the server's last Raft index and
 *   everything that its restore needs is in place.
 * - `hold-clients`, `release-clients`: these Services select no pods
 *   meanwhile, by `LABEL_HELD`, and after it what they did before.
 * - `delete-pods`: in this order, each once the deletion of the one before was
 *   accepted. Without a grace period it is the pod's own; with 0 Kubernetes
 *   forgets the pod at once, whatever its node says.
 * - `restore-snapshot`: of `prove-copy`, into the cluster that has formed, unless
 *   that has the key already. How many others it has is told: they are lost.
 * - `mend-catalog`: nodes with these ids are taken out of the catalog.
 * - `reconnect-clients`: the server in this pod joins these client agents. It is
 *   `unfinished` if any of them does not reach a server.
 * - `transfer-leader`: to the server that runs in this pod by then. A leader
 *   that picked one itself would hand over once more when it is done again.
 * - `check-restore`, `safety-backup`: verify a stored backup and the path to
 *   Consul, and back up the current data. Neither changes Consul.
 * - `restore-backup`, `restore-keys`: replace all data, or the selected keys.
 * - `reconcile-nodes`: deregisters the backup's former servers, and reconnects
 *   its client agents.
 * - `verify-restore`: compares the cluster with the backup.
 * - `accept-loss`: clears the status of a data loss that the restore has fixed.
 * - `await`: nothing is done; the next step begins once it is seen.
 * - `verify`: a key is written through the leader and read on every server, and
 *   all of them have the same records. It fails where they do not, and is
 *   `unfinished` where that could not be told.
 *
 * @public
 */
export type RepairAction =
  | { type: 'save-data'; servers: ServerPin[] }
  | { type: 'save-snapshot'; server: ServerPin }
  | { type: 'recover-peers'; servers: ServerPin[]; peers: RaftPeer[] }
  | { type: 'prove-copy'; server: ServerPin; rescuePod: string; image: string }
  | { type: 'hold-clients' | 'release-clients'; services: string[] }
  | { type: 'delete-pods'; pods: PodPin[]; gracePeriodSeconds?: number }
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
        /** `from`: the revision until then. */
        | { restartedAt: string; from: string }
        /** Name of the ControllerRevision whose template comes back. */
        | { revision: string };
    }
  | {
      type: 'check-restore' | 'restore-keys' | 'verify-restore';
      backup: string;
      keys?: string[];
      prefix?: string;
    }
  | { type: 'safety-backup' }
  | { type: 'restore-backup' | 'reconcile-nodes'; backup: string }
  | { type: 'accept-loss'; setUid: string }
  | { type: 'await'; until: RepairCondition }
  | { type: 'verify' };

/**
 * What a repair waits for: a leader with the support of a quorum; every
 * replica a voter that has caught up; every pod ready and of the newest
 * revision.
 *
 * @public
 */
export type RepairCondition = 'leader' | 'voters' | 'ready';
