import { AppRef, BackupManifest, stringifyAppRef } from '../common';

/**
 * Whether a backup belongs to another app, or to an earlier StatefulSet with
 * another owner.
 *
 * @internal
 */
export function isForeignBackup(
  backup: Pick<BackupManifest, 'app' | 'setUid' | 'owners'>,
  app: {
    ref: AppRef;
    setUid?: string;
    owners: readonly string[];
    /** Whether Backstage no longer has a cluster of this name. */
    isRetired?: (cluster: string) => boolean;
  },
): boolean {
  // A copy of a cluster has the same UIDs, so only a retired name shows a rename.
  const isRenamed =
    backup.setUid === app.setUid &&
    backup.app.namespace === app.ref.namespace &&
    backup.app.name === app.ref.name &&
    app.isRetired?.(backup.app.cluster);
  if (isRenamed) return false;
  if (stringifyAppRef(backup.app) !== stringifyAppRef(app.ref)) return true;
  if (backup.setUid === app.setUid) return false;
  return !isOfOwners(backup, app.owners);
}

/**
 * Whether each of an app's owners owned the backup's source. One would not do:
 * anyone could list the former owner beside themselves. False without owners.
 *
 * @internal
 */
export function isOfOwners(
  backup: Pick<BackupManifest, 'owners'>,
  owners: readonly string[],
): boolean {
  const former = backup.owners.map(owner => owner.toLowerCase());
  return (
    owners.length > 0 &&
    owners.every(owner => former.includes(owner.toLowerCase()))
  );
}

/** Uploads, and backups of an emptied cluster or another StatefulSet, do not protect an app's data. @internal */
export function hasOwnData(backup: BackupManifest, setUid: string): boolean {
  return (
    backup.setUid === setUid &&
    backup.trigger !== 'upload' &&
    !backup.isDuringLoss
  );
}
