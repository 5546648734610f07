import { BackupsView } from '../model';

type Backups = Pick<BackupsView, 'items' | 'recovery'>;

/**
 * The ID of the backup to use if none is named: the recovery backup after a
 * loss, otherwise the newest snapshot of the app's own data. Safety backups and
 * uploads are skipped, because they hold replaced or older data.
 */
export function defaultBackup({
  items,
  recovery,
}: Backups): string | undefined {
  return (
    recovery?.backupId ??
    items.find(
      ({ trigger, isForeign }) =>
        !isForeign && trigger !== 'safety' && trigger !== 'upload',
    )?.id
  );
}

/**
 * The default backup, unless it was taken after the loss at `lostAt`. A recreated
 * StatefulSet has no recovery offer, and its newest backup may be of the empty cluster.
 */
export function backupToRestore(backups: Backups): {
  id?: string;
  lostAt?: string;
} {
  const id = defaultBackup(backups);
  const lostAt = backups.items.find(it => it.id === id)?.afterLossAt;
  return backups.recovery || lostAt === undefined ? { id } : { lostAt };
}
