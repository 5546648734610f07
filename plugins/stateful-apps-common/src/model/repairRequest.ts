/**
 * What may be repaired, or done to an app with the same care. Everything but
 * `quorum` needs a Consul cluster that has a leader, or no Consul at all.
 *
 * - `quorum`: the servers that are left go on alone, and new ones join them.
 * - `remove-peer`: a voter that no longer exists is taken out of raft.
 * - `force-leave`: a failed member is taken out of the gossip.
 * - `restart-pod`: one pod is replaced; a leader hands over first.
 * - `refresh-volume`: one server starts anew on an empty claim.
 * - `release-pod`: a pod that a lost node holds is let go.
 * - `recreate-claim`: a claim that is gone or lost is made anew.
 * - `free-rollout`: a roll-out that a broken pod holds up goes on.
 * - `restart`, `scale`, `roll-back`: what kubectl does, through the forecast.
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
