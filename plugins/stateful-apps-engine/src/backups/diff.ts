import { BackupDiff, KeyChange, SnapshotCounts } from '../common';

/** One record of a snapshot, without its contents. */
export interface RecordDigest {
  /** Ignores Raft indexes, sessions and lock state. */
  digest: string;
  modifyIndex: number;
  /** Set for a token that expires or that ends with a logout. */
  isEphemeral?: boolean;
}

/** What is needed to compare two snapshots. */
export interface SnapshotDigest {
  /** The snapshot's Raft index. */
  index: number;
  counts: SnapshotCounts;
  /** Keys by name, tokens by accessor ID, policies by ID and config entries by `kind/name`. */
  records: Record<
    'keys' | 'tokens' | 'policies' | 'configEntries',
    Map<string, RecordDigest>
  >;
  /** The Raft index at which a key, or all keys with a prefix, were deleted. */
  tombstones: Map<string, number>;
  /** The nodes in the catalog. */
  nodes: Array<{
    id: string;
    name: string;
    address: string;
    isServer: boolean;
  }>;
}

/** The result of the check after a restore. */
export interface RestoreComparison {
  isMatch: boolean;
  /** Records that were not restored. */
  problems: string[];
  /** Differences that do not fail the restore. */
  notes: string[];
}

/** Lists the keys that a restore of `backup` would add, change or remove. Past `limit`, what it destroys is listed first. */
export function diffKeys(
  backup: SnapshotDigest,
  live: SnapshotDigest,
  limit: number,
): Pick<BackupDiff, 'totals' | 'items' | 'isTruncated'> {
  const totals = { added: 0, changed: 0, removed: 0, unchanged: 0 };
  const listed: Record<KeyChange['change'], KeyChange[]> = {
    removed: [],
    changed: [],
    added: [],
  };
  for (const [key, change] of changes(backup.records.keys, live.records.keys)) {
    if (totals[change]++ < limit) listed[change].push({ key, change });
  }
  totals.unchanged = backup.records.keys.size - totals.added - totals.changed;
  return {
    totals,
    items: Object.values(listed)
      .flat()
      .slice(0, limit)
      .sort((a, b) => (a.key < b.key ? -1 : 1)),
    isTruncated: totals.added + totals.changed + totals.removed > limit,
  };
}

/** The records that a restore of `backup` adds, changes or removes. @internal */
export function* changes(
  backup: Map<string, Pick<RecordDigest, 'digest'>>,
  live: Map<string, Pick<RecordDigest, 'digest'>>,
): Generator<[string, KeyChange['change']]> {
  for (const [name, { digest }] of backup) {
    const current = live.get(name);
    if (!current) yield [name, 'added'];
    else if (current.digest !== digest) yield [name, 'changed'];
  }
  for (const name of live.keys()) {
    if (!backup.has(name)) yield [name, 'removed'];
  }
}

const COMPARED_TYPES = {
  keys: 'Keys',
  tokens: 'Tokens',
  policies: 'Policies',
  configEntries: 'Config entries',
} as const;

const PROBLEMS = {
  added: 'that are missing',
  changed: 'that differ from the backup',
  removed: 'that the restore did not remove',
} as const;

const NOTES = {
  written: 'written after the restore',
  deleted: 'deleted after the restore',
  ended: 'that expired or logged out',
} as const;

/** Consul's bookkeeping, whose counts say nothing about a restore. */
const INTERNAL_TYPES = [
  'indexes',
  'tombstones',
  'coordinates',
  'chunkingState',
];

/**
 * Checks a snapshot taken after a restore against the backup. Keys, tokens,
 * policies and config entries must match. Other types are only reported.
 *
 * Records above `restoredAtIndex` were written after the restore, by clients
 * or by Consul, which recreates the `initial_management` token, the anonymous
 * token and the built-in policies. For a whole snapshot, pass the larger of
 * the backup's index and the target's last index before the restore. For
 * single keys, pass the index of the last write.
 *
 * Records are only counted, unless `withNames` is set.
 */
export function compareRestored(
  backup: SnapshotDigest,
  live: SnapshotDigest,
  options: { restoredAtIndex: number; withNames?: boolean },
): RestoreComparison {
  const restoredAt = options.restoredAtIndex;
  const wasDeleted = deletedAfter(live.tombstones, restoredAt);
  const problems: string[] = [];
  const notes: string[] = [];

  for (const [name, label] of Object.entries(COMPARED_TYPES)) {
    const type = name as keyof typeof COMPARED_TYPES;
    const expected = backup.records[type];
    const actual = live.records[type];
    const findings = new Map<string, string[]>();
    for (const [id, change] of changes(expected, actual)) {
      let finding: string = PROBLEMS[change];
      if (change !== 'added') {
        if (actual.get(id)!.modifyIndex > restoredAt) finding = NOTES.written;
      } else if (type === 'keys' && wasDeleted(id)) finding = NOTES.deleted;
      else if (expected.get(id)!.isEphemeral) finding = NOTES.ended;
      if (!findings.has(finding)) findings.set(finding, []);
      findings.get(finding)!.push(id);
    }
    for (const [finding, ids] of findings) {
      const isNote = Object.values<string>(NOTES).includes(finding);
      const found = options.withNames ? sample(ids) : ids.length;
      (isNote ? notes : problems).push(`${label} ${finding}: ${found}.`);
    }
  }

  for (const type of Object.keys({ ...backup.counts, ...live.counts })) {
    if (type in COMPARED_TYPES || INTERNAL_TYPES.includes(type)) continue;
    const expected = backup.counts[type] ?? 0;
    const actual = live.counts[type] ?? 0;
    if (expected !== actual) {
      notes.push(
        `Records of type ${type}: ${expected} in the backup, ${actual} now.`,
      );
    }
  }
  return { isMatch: problems.length === 0, problems, notes };
}

/** A recursive delete leaves one tombstone, named after its prefix. */
function deletedAfter(tombstones: Map<string, number>, index: number) {
  const recent = [...tombstones].filter(([, at]) => at > index);
  const names = new Set(recent.map(([name]) => name));
  const lengths = [...new Set(recent.map(([name]) => name.length))];
  return (key: string) => lengths.some(end => names.has(key.slice(0, end)));
}

function sample(names: string[]): string {
  const shown = names.slice(0, 3).map(it => JSON.stringify(it.slice(0, 200)));
  return `${names.length} (${shown.join(', ')}${names.length > 3 ? ', …' : ''})`;
}
