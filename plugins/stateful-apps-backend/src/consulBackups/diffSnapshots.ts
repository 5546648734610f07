import { BackupDiff, KeyChange } from '@stateful-apps/backstage-plugin-common';
import { compareState, diffKeys } from '@stateful-apps/engine/backups';
import { digestSnapshot } from './archive/contents';

/** A quorum repair writes this key into its copy of the data, which can be uploaded as a backup. A restore deletes it. */
export const RESTORED_KEY = 'stateful-apps/restored';

const MAX_ITEMS = 1000;
const MAX_VALUE_BYTES = 4096;

type Snapshot = () => AsyncIterable<Uint8Array>;

interface Excerpt {
  base64: string;
  isTruncated: boolean;
}

/**
 * The effect of a restore on the live cluster. Reads the live snapshot once, so
 * that names and values agree. With `values`, reads the backup twice.
 */
export async function diffSnapshots(
  snapshots: { backup: Snapshot; live: Snapshot },
  options: { prefix?: string; keys?: string[]; values?: boolean } = {},
): Promise<Omit<BackupDiff, 'backupId' | 'asOf'>> {
  const { prefix, keys } = options;
  const selection = prefix || keys ? { prefix, keys } : undefined;
  const backup = await digestSnapshot(snapshots.backup(), selection);
  backup.records.keys.delete(RESTORED_KEY);

  // Snapshots are sorted by key, so only the first differences can be listed.
  const liveValues = new Map<string, Excerpt>();
  const differing = { changed: 0, removed: 0 };
  const live = await digestSnapshot(
    snapshots.live(),
    selection,
    ({ key, value }, digest, isHeld) => {
      if (selection && isHeld) return;
      const saved = backup.records.keys.get(key);
      if (!options.values || saved?.digest === digest) return;
      if (differing[saved ? 'changed' : 'removed']++ < MAX_ITEMS) {
        liveValues.set(key, excerpt(value));
      }
    },
  );

  const changes = compareState(backup, live, selection);
  // A restore of selected keys leaves held keys alone, and a warning names them.
  for (const key of selection ? live.locks.keys() : []) {
    const saved = backup.records.keys.get(key);
    if (saved) live.records.keys.set(key, saved);
    else live.records.keys.delete(key);
  }
  const diff = {
    ...diffKeys(backup, live, MAX_ITEMS),
    counts: { backup: backup.counts, live: live.counts },
    changes,
  };
  if (!options.values || diff.items.length === 0) return diff;

  const backupValues = new Map<string, Excerpt>();
  await digestSnapshot(
    snapshots.backup(),
    { ...selection, keys: diff.items.map(item => item.key) },
    ({ key, value }) => backupValues.set(key, excerpt(value)),
  );
  const items = diff.items.map((item): KeyChange => {
    const saved = backupValues.get(item.key);
    const current = liveValues.get(item.key);
    const isTruncated = Boolean(saved?.isTruncated || current?.isTruncated);
    return {
      ...item,
      values: { backup: saved?.base64, live: current?.base64, isTruncated },
    };
  });
  return { ...diff, items };
}

function excerpt(value: Uint8Array): Excerpt {
  return {
    base64: Buffer.from(value.subarray(0, MAX_VALUE_BYTES)).toString('base64'),
    isTruncated: value.length > MAX_VALUE_BYTES,
  };
}
