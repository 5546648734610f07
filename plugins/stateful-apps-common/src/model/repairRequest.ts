/**
 * A repair or maintenance operation. For Consul, all but `quorum` and
 * `release-pod` generally require a leader.
 *
 * - `quorum`: recovers from the surviving servers; new servers then join.
 * - `remove-peer`: removes a voter that no longer exists from Raft.
 * - `force-leave`: removes a failed member from gossip.
 * - `restart-pod`: deletes one pod. A leader transfers leadership first.
 * - `refresh-volume`: deletes one server's PVC and resyncs the server.
 * - `release-pod`: force-deletes a pod on an unreachable node.
 * - `recreate-claim`: recreates a missing or lost PVC.
 * - `free-rollout`: deletes broken pods that block a rollout.
 * - `restart`, `scale`, `roll-back`: as in kubectl, checked by the forecast.
 * - `expand-volumes`: grows the PVCs of all replicas. `template` names the PVC
 *   template if there are several. It requires no leader.
 * - `add-storage`: moves a running Consul onto PVCs, one server at a time.
 * - `rescue-claim`: keeps the data of a PVC that was deleted under its pod.
 * - `delete-claim`: deletes one leftover PVC.
 * - `restore`: restores a backup. It waits for a leader.
 *
 * @public
 */
export type RepairRequest =
  | { repair: 'quorum' }
  | { repair: 'remove-peer'; nodeId: string }
  | { repair: 'force-leave'; member: string }
  | {
      repair:
        | 'restart-pod'
        | 'refresh-volume'
        | 'release-pod'
        | 'recreate-claim';
      ordinal: number;
    }
  | { repair: 'free-rollout' | 'restart' | 'roll-back' }
  | { repair: 'scale'; replicas: number }
  | { repair: 'expand-volumes'; size: string; template?: string }
  | { repair: 'add-storage'; size: string; storageClass?: string }
  | { repair: 'rescue-claim' | 'delete-claim'; claim: string }
  | RestoreRequest;

/** Restores a whole backup, or only `keys` or the keys under `prefix`. @public */
export interface RestoreRequest {
  repair: 'restore';
  /** ID of the backup. */
  backup: string;
  /** A selected key that the backup lacks is deleted. */
  keys?: string[];
  /** Keys under the prefix that the backup lacks are deleted. */
  prefix?: string;
  /** Restores without a safety backup, so the restore cannot be undone. */
  safetyBackup?: 'skip';
}

/** @public */
export type RepairKind = RepairRequest['repair'];
