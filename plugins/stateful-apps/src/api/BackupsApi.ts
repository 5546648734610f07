import {
  AppRef,
  BackupDiff,
  BackupRun,
  BackupsView,
  BackupView,
  Rehearsal,
} from '@stateful-apps/backstage-plugin-common';

/**
 * Backups of Consul apps. A restore is a repair: see `getRepairPlan` and
 * `approveRepair` of {@link StatefulAppsApi}.
 *
 * @public
 */
export interface BackupsApi {
  /** The backups of an app, its recent attempts and its schedule. */
  list(ref: AppRef): Promise<BackupsView>;

  /** Starts a backup and returns without waiting for it. */
  create(ref: AppRef): Promise<BackupRun>;

  /** Stores a file from `consul snapshot save` as a backup. */
  upload(ref: AppRef, snapshot: Blob): Promise<BackupView>;

  /** The decrypted snapshot of a backup. */
  download(ref: AppRef, id: string): Promise<Blob>;

  /** The keys that a restore would add, change and remove. `values` requires the download permission. */
  diff(
    ref: AppRef,
    id: string,
    query?: { prefix?: string; values?: boolean },
  ): Promise<BackupDiff>;

  /** Starts a trial restore into a scratch pod and returns without waiting for it. */
  rehearse(ref: AppRef, id: string): Promise<Rehearsal>;
}
