import { BackupManifest } from '../common';

/** A deletion can span several backups, so each is compared with all backups of this period. */
const LOOKBACK_MS = 24 * 3_600_000;

/** The last backup before a sharp drop in keys, and the first one after it. */
export interface KeyDrop {
  before: BackupManifest;
  after: BackupManifest;
  /** The recent backup with the most keys. `before` can be from the middle of a deletion. */
  peak: BackupManifest;
}

/**
 * Whether at least a quarter of the keys are gone. Locks come and go, so a loss
 * of fewer than 10 keys counts only if it is at least half of them.
 */
export function isSharpDrop(before: number, after: number): boolean {
  const lost = before - after;
  if (lost >= 10) return lost >= before / 4;
  return lost >= 3 && lost >= before / 2;
}

/** Whether the backup shows how many keys the cluster had in normal operation. */
export function isCounted({ trigger, counts }: BackupManifest): boolean {
  return (
    counts?.keys !== undefined &&
    !['upload', 'safety', 'quorum-lost'].includes(trigger)
  );
}

export function keysOf({ counts }: BackupManifest): number {
  return counts?.keys ?? 0;
}

/**
 * The sharp drops in keys within one cluster's life, newest first.
 *
 * @param newestFirst - The backups of one app name.
 */
export function findKeyDrops(
  newestFirst: readonly BackupManifest[],
): KeyDrop[] {
  const drops: KeyDrop[] = [];
  /** For each cluster, its backups since its last drop, newest first. */
  const clusters = new Map<string, BackupManifest[]>();
  for (const after of newestFirst.filter(isCounted).reverse()) {
    const cluster = `${after.setUid} ${after.afterLossAt}`;
    const since = Date.parse(after.createdAt) - LOOKBACK_MS;
    const recent = (clusters.get(cluster) ?? []).filter(
      (it, position) => position === 0 || Date.parse(it.createdAt) >= since,
    );
    const before = recent.find(it => isSharpDrop(keysOf(it), keysOf(after)));
    if (before) {
      const peak = recent.reduce((a, b) => (keysOf(b) > keysOf(a) ? b : a));
      drops.unshift({ before, after, peak });
    }
    clusters.set(cluster, before ? [after] : [after, ...recent]);
  }
  return drops;
}

/**
 * The `beforeDrop` of a backup that is being saved.
 *
 * @param earlier - The other backups of the app name, newest first.
 * @param restoredAt - When the latest full restore ended. It removes keys on purpose.
 * @internal
 */
export function backupBeforeDrop(
  backup: BackupManifest,
  earlier: readonly BackupManifest[],
  restoredAt = '',
): BackupManifest['beforeDrop'] {
  // A newer backup can be saved first, while this one waits for its transfer.
  const since = earlier.filter(
    ({ createdAt }) => createdAt >= restoredAt && createdAt <= backup.createdAt,
  );
  const [drop] = findKeyDrops([backup, ...since]);
  if (drop?.after !== backup) return undefined;
  const { id, createdAt } = drop.before;
  return { id, createdAt, keys: keysOf(drop.before) };
}
