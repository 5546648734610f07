import {
  AppInputs,
  BackupManifest,
  BackupView,
  RaftRecord,
  RepairPlan,
} from '../common';
import { isLossAccepted } from '../status/acceptedLoss';
import { totalLossOf } from '../status/consul/raftMarks';

type PlannedBackup = NonNullable<RepairPlan['backup']>;
type Placement = NonNullable<PlannedBackup['holds']>;
type Facts = Pick<AppInputs, 'raft' | 'statefulSet' | 'now'>;

/** A plan stores a backup without its StatefulSet and its checksum. */
type Backup = Omit<PlannedBackup, 'holds'> &
  Partial<Pick<BackupView, 'setUid' | 'snapshot'>>;

export function sharesServer(
  backup: Pick<BackupManifest, 'consul'>,
  nodeIds: ReadonlyArray<string | undefined>,
): boolean {
  return backup.consul.nodeIds?.some(id => nodeIds.includes(id)) ?? false;
}

/** The node IDs that only a backup of the emptied cluster can have. `-node-id` gives it the lost cluster's. */
export function serversSinceLoss(raft: RaftRecord | undefined): string[] {
  // A restore brings a loss back on the same servers.
  if (!raft?.lost || !totalLossOf(raft) || raft.lost.at === raft.emptiedAt)
    return [];
  const ids = raft.servers.map(it => it.nodeId);
  const lost = raft.clusterId?.holders ?? [raft.lost.highest];
  return lost.some(it => ids.includes(it.nodeId)) ? [] : ids;
}

/** What a snapshot's cluster ID proves. An equal ID can be pinned, or that of outdated data. */
export function placeById(
  clusterId: string | undefined,
  raft: RaftRecord | undefined,
  lostClusterId = clusterId,
): Placement | undefined {
  if (!clusterId || !raft?.clusterId) return undefined;
  if (clusterId !== raft.clusterId.id) return 'other';
  const isUnpinned = raft.clusterId.replacedBy || lostClusterId !== clusterId;
  const isOutdated = raft.lost?.outdated ?? raft.lost?.first?.outdated;
  return isUnpinned && !isOutdated ? 'expected' : undefined;
}

/**
 * The backup that has the same data as an upload.
 *
 * @internal
 */
export function originOf(
  { clusterId, sha256 }: { clusterId?: string; sha256?: string },
  backups: readonly BackupManifest[],
): BackupManifest | undefined {
  return backups.find(
    ({ trigger, afterLossAt, snapshot, consul, lostClusterId = clusterId }) =>
      (trigger !== 'upload' || afterLossAt) &&
      (snapshot.sha256 === sha256 ||
        (clusterId &&
          consul.clusterId === clusterId &&
          lostClusterId !== clusterId)),
  );
}

/** A backup that was taken before the loss was detected has no mark, but it has the new servers. */
function followsOpenLoss(backup: Backup, { raft }: Facts): boolean {
  const lostAt = Date.parse((totalLossOf(raft) ?? raft?.lost)?.at ?? '');
  return (
    sharesServer(backup, serversSinceLoss(raft)) ||
    Date.parse(backup.createdAt) > lostAt ||
    Date.parse(backup.afterLossAt ?? '') >= lostAt
  );
}

/**
 * Whether the backup follows an earlier loss that nobody resolved. Recreating
 * the StatefulSet, or accepting the loss, makes the new data the data to keep.
 */
function isOfEmptiedCluster(
  backup: Backup,
  older: readonly BackupManifest[],
  facts: Facts,
): boolean {
  const { afterLossAt: at } = backup;
  if (at === undefined) return false;
  if (backup.isDuringLoss || backup.counts?.keys === 0) return true;
  const before = older.find(({ afterLossAt }) => afterLossAt !== at);
  if (!before) return false;
  return before.setUid === backup.setUid && !isLossAccepted({ at }, facts);
}

/** The backups that can be offered for the expected data, in the given order. An upload can come from a clone, which has the same ID. */
export function candidatesOf(
  newestFirst: readonly BackupManifest[],
  facts: Facts,
): BackupManifest[] {
  const taken = newestFirst.filter(({ trigger }) => trigger !== 'upload');
  return taken.filter((it, position) => {
    const byId = placeById(it.consul.clusterId, facts.raft, it.lostClusterId);
    if (byId) return byId === 'expected';
    return (
      !followsOpenLoss(it, facts) &&
      !isOfEmptiedCluster(it, taken.slice(position + 1), facts)
    );
  });
}

/**
 * Whether a backup holds the data that the app should have.
 *
 * The cluster ID names the data. If it proves nothing, `afterLossAt` does, and
 * the newest backup from before the loss has the expected name.
 *
 * @param backups - The app's own backups, newest first.
 * @internal
 */
export function placeBackup(
  backup: Backup,
  backups: readonly BackupManifest[],
  facts: Facts,
): Placement {
  const { consul, snapshot, lostClusterId } = backup;
  const byId = placeById(consul.clusterId, facts.raft, lostClusterId);
  if (byId) return byId;
  const source =
    backup.trigger === 'upload'
      ? originOf({ sha256: snapshot?.sha256 }, backups)
      : backup;
  if (!source || backup.isForeign) return 'unknown';
  // Only the restore of a backup that cannot be placed starts a name after the last loss.
  if (
    Date.parse(source.afterLossAt ?? '') >
    Date.parse(facts.raft?.lost?.at ?? '')
  )
    return 'unknown';
  if (followsOpenLoss(source, facts)) return 'other';
  const [newest] = candidatesOf(backups, facts);
  if (!newest)
    return isOfEmptiedCluster(source, [], facts) ? 'other' : 'expected';
  // An acceptance follows a restore by hand as well as a loss, so only a later backup shows which data it kept.
  // The annotation has whole seconds, and a restore's backup can follow it within one.
  const at = new Date(Date.parse(newest.createdAt) + 1_000).toISOString();
  if (isLossAccepted({ at }, facts)) return 'unknown';
  const hasName = source.afterLossAt === newest.afterLossAt;
  // A restore by hand changes the data, but not its name.
  if (source.isDuringLoss) return hasName ? 'unknown' : 'other';
  return hasName ? 'expected' : 'unknown';
}

/** What a restore of the whole backup does to the app's loss, as its plan stores it. */
export function lossAfterRestore(
  backup: Backup,
  backups: readonly BackupManifest[],
  facts: Facts,
): Pick<PlannedBackup, 'holds' | 'isDuringLoss' | 'lostClusterId'> {
  const { lost, allLostAt, clusterId } = facts.raft ?? {};
  const holds = placeBackup(backup, backups, facts);
  const isOpen = Boolean(lost ?? allLostAt);
  // Once the lost data is no longer expected, a backup that lacks it is like any other.
  const lacksExpected =
    isOpen || (backup.lostClusterId ?? clusterId?.id) === clusterId?.id;
  const isLacking = holds === 'other' || (holds === 'unknown' && !isOpen);
  if (backup.isDuringLoss && isLacking && lacksExpected)
    return { holds, isDuringLoss: true, lostClusterId: clusterId?.id };
  return isOpen ? { holds } : {};
}

/**
 * Whether a restored backup has the lost data. The cluster ID can appear after the plan, and so can the loss.
 *
 * @internal
 */
export function placeRestored(backup: PlannedBackup, facts: Facts): Placement {
  return (
    placeById(backup.consul.clusterId, facts.raft) ??
    backup.holds ??
    placeBackup(backup, [], facts)
  );
}
