import {
  AppInputs,
  appUidOf,
  BackupManifest,
  BackupStatus,
  wholeSeconds,
} from '../common';
import { isLossAccepted } from '../status/acceptedLoss';
import {
  findKeyDrops,
  isCounted,
  isSharpDrop,
  KeyDrop,
  keysOf,
} from './keyDrops';
import { sharesServer } from './placeBackup';

/** A loss that nobody has undone by then is taken to be intended. */
const REPORT_MS = 30 * 24 * 3_600_000;

type MissingData = NonNullable<BackupStatus['missingData']>;

/**
 * Whether an earlier backup holds data that the cluster lacks, although the
 * cluster can be healthy.
 *
 * @param backups - All backups of the app name, newest first.
 * @internal
 */
export function findMissingData(
  facts: Pick<AppInputs, 'statefulSet' | 'raft' | 'now'>,
  backups: readonly BackupManifest[],
): BackupStatus['missingData'] {
  const uid = appUidOf(facts.statefulSet);
  const own = backups.filter(it => it.setUid === uid && isCounted(it));
  const former = backups.filter(
    it => it.setUid !== uid && it.trigger !== 'upload',
  );
  return [...droppedKeys(own), ...leftBehind(facts, own[0], former)].find(
    ({ since }) =>
      Date.parse(facts.now) - Date.parse(since) < REPORT_MS &&
      !isLossAccepted({ at: since }, facts),
  );
}

/** The drops whose keys have not returned, newest first. */
function droppedKeys(own: BackupManifest[]): MissingData[] {
  const unrecorded = unrecordedDrops(own);
  return own.flatMap((after, position) => {
    const late = unrecorded.find(it => it.after === after)?.before;
    const before = late ? { ...late, keys: keysOf(late) } : after.beforeDrop;
    const hasLasted =
      before &&
      own.slice(0, position).every(it => isSharpDrop(before.keys, keysOf(it)));
    if (!hasLasted) return [];
    const from = wholeSeconds(before.createdAt);
    const to = wholeSeconds(after.createdAt);
    const left = keysOf(after);
    return {
      reason: 'KeysDropped',
      since: after.createdAt,
      message: `The number of keys fell from ${before.keys} to ${left} between the backups of ${from} and ${to}. Retention keeps the backup from before the drop.`,
      backupId: before.id,
    };
  });
}

/** `beforeDrop` cannot name a backup that was still being saved. */
function unrecordedDrops(own: BackupManifest[]): KeyDrop[] {
  const overlaps = (older: BackupManifest, newer: BackupManifest) =>
    older.verifiedAt > newer.createdAt;
  // Each poll of each app gets here, and backups rarely overlap.
  if (!own.slice(1).some((it, position) => overlaps(it, own[position])))
    return [];
  return findKeyDrops(own).filter(it => overlaps(it.before, it.after));
}

/** The backup of an earlier StatefulSet, if this one has started without that data. */
function leftBehind(
  { statefulSet, raft }: Pick<AppInputs, 'statefulSet' | 'raft'>,
  newest: BackupManifest | undefined,
  former: BackupManifest[],
): MissingData[] {
  const withData = former.filter(it => !it.counts || sizeOf(it) > 0);
  // A StatefulSet in between can have been almost empty too.
  const intact = withData.find(it => !it.afterLossAt) ?? withData[0];
  const backup = withData.find(it => !isSharpDrop(sizeOf(intact), sizeOf(it)));
  if (!backup) return [];

  const servers = raft?.servers.map(({ nodeId }) => nodeId) ?? [];
  // Servers that start on the former PVCs keep their node IDs.
  const hasNewServers =
    Boolean(servers.length && backup.consul.nodeIds?.length) &&
    !sharesServer(backup, servers);
  const isLacking = newest
    ? newest.afterLossAt !== undefined &&
      (sizeOf(newest) === 0 || isSharpDrop(sizeOf(backup), sizeOf(newest)))
    : hasNewServers;
  if (!isLacking) return [];
  return [
    {
      reason: 'Recreated',
      since: statefulSet.creationTimestamp ?? former[0].createdAt,
      // Every viewer gets this message, so it says nothing about a backup that can be another owner's.
      message:
        'This StatefulSet was recreated and started empty. Backups of an earlier StatefulSet with this name hold data that this cluster lacks.',
      backupId: backup.id,
    },
  ];
}

/** The records that only clients write. A service mesh can have config entries and no key. */
function sizeOf(backup: BackupManifest): number {
  return keysOf(backup) + (backup.counts?.configEntries ?? 0);
}
