import { AppView } from './view';

/**
 * A recovery that is checked while the app is healthy.
 *
 * - `majority-lost`: the quorum repair of a Consul cluster.
 * - `all-lost`: a new Consul cluster, and the restore of a backup into it.
 * - `restore-volumes`: the restore of the app's volume snapshots.
 *
 * @public
 */
export type RecoveryScenario = 'majority-lost' | 'all-lost' | 'restore-volumes';

/** Whether one recovery would be refused. @public */
export interface RecoveryResult {
  scenario: RecoveryScenario;
  /** `passed` means only that no obstacle was found. */
  outcome: 'passed' | 'blocked' | 'not-checked';
  /** The cause and its fix. With `not-checked`, a rule that may block the recovery. */
  obstacle?: string;
  /** What the check left out, one sentence each. */
  notChecked: string[];
  /** Set if the cluster did not answer every request. */
  isUnanswered?: true;
}

/** One run of the recovery check. @public */
export interface RecoveryCheck {
  /** ISO 8601. */
  checkedAt: string;
  scenarios: RecoveryResult[];
  /** The API server's message, if it rejected a replica's next pod in a dry run. */
  podRejection?: string;
}

/** Response of `/apps/{cluster}/{namespace}/{name}/recovery-check`. @public */
export interface RecoveryCheckView {
  /** The last run. Absent if there was none. */
  check?: RecoveryCheck;
  /** Why the check cannot run now. */
  skipped?: string;
  /** ISO 8601. */
  asOf: string;
}

/** The name of each recovery within a sentence. */
export const RECOVERY_NAMES: Record<RecoveryScenario, string> = {
  'majority-lost': 'the quorum repair',
  'all-lost': 'the recovery from losing all servers',
  'restore-volumes': 'the restore of the volume snapshots',
};

/** Whether the app has a recovery to check. */
export function hasRecovery({ kind, snapshots }: AppView): boolean {
  return (
    kind === 'consul' || Boolean(snapshots?.newestAt && !snapshots.notRestored)
  );
}
