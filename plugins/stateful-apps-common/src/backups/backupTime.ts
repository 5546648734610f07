import { BackupManifest } from '../model';

type Dated = Pick<BackupManifest, 'trigger' | 'createdAt' | 'uploadedAt'>;

/** Whether `createdAt` is only the time of an upload, whose data can be much older. @internal */
export function isAgeUnknown({ trigger, uploadedAt }: Dated): boolean {
  return trigger === 'upload' && uploadedAt === undefined;
}

/** Completes "The backup was taken at" and "the state of". */
export function describeBackupTime(backup: Dated): string {
  return isAgeUnknown(backup)
    ? `an unknown time before its upload at ${backup.createdAt}`
    : backup.createdAt;
}
