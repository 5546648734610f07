import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  AppRef,
  BackupRun,
  BackupsView,
  Rehearsal,
} from '@stateful-apps/backstage-plugin-common';

/**
 * Backups of Consul apps. A restore is a repair: see `getRepairPlan` and
 * `approveRepair` of {@link StatefulAppsService}.
 *
 * @public
 */
export interface BackupsService {
  /** The backups of an app with their latest rehearsals, newest first. */
  list(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<BackupsView>;

  /** Starts a backup and returns without waiting for it. */
  create(
    ref: AppRef,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<BackupRun>;

  /** The current state of one attempt to take a backup. */
  getRun(
    ref: AppRef,
    runId: string,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<BackupRun>;

  /** Starts a trial restore into a scratch pod and returns without waiting for it. */
  rehearse(
    ref: AppRef,
    backupId: string,
    options: { credentials: BackstageCredentials; signal?: AbortSignal },
  ): Promise<Rehearsal>;
}
