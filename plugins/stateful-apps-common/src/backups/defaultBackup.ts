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
 * A backup that a rehearsal found damaged gives way to an older one of the same data.
 */
export function backupToRestore(backups: Backups): {
  id?: string;
  lostAt?: string;
} {
  const id = defaultBackup(backups);
  if (backups.recovery) return { id };
  const { afterLossAt: lostAt, setUid } =
    backups.items.find(it => it.id === id) ?? {};
  if (lostAt !== undefined) return { lostAt };
  const items = backups.items.filter(
    it =>
      it.setUid === setUid &&
      !it.afterLossAt &&
      it.rehearsal?.code !== 'Damaged',
  );
  return { id: defaultBackup({ items }) ?? id };
}
