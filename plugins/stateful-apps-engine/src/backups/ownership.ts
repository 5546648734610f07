import { AppRef, BackupManifest, stringifyAppRef } from '../common';

/**
 * Whether a backup belongs to another app, or to an earlier StatefulSet with
 * another owner. Every present owner must have been an owner then: otherwise
 * anyone could recreate the name and list the former owner beside themselves.
 * An app without owners has no earlier backups of its own.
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
  const former = backup.owners.map(owner => owner.toLowerCase());
  return (
    app.owners.length === 0 ||
    app.owners.some(owner => !former.includes(owner.toLowerCase()))
  );
}
