import { BackupManifest } from '../model';

/** Whether `createdAt` is only the time of an upload, whose data can be much older. @internal */
export function isAgeUnknown({
  trigger,
  uploadedAt,
}: Pick<BackupManifest, 'trigger' | 'uploadedAt'>): boolean {
  return trigger === 'upload' && uploadedAt === undefined;
}

/** Completes "The backup was taken at" and "the state of". */
export function describeBackupTime(
  backup: Pick<BackupManifest, 'trigger' | 'createdAt' | 'uploadedAt'>,
): string {
  return isAgeUnknown(backup)
    ? `an unknown time before its upload at ${backup.createdAt}`
    : backup.createdAt;
}
