import {
  AppInputs,
  appUidOf,
  BackupManifest,
  RaftRecord,
  RepairPlan,
} from '../common';
import { isLossAccepted } from '../status/acceptedLoss';
import { totalLossOf } from '../status/consul/raftMarks';
import { placeById, sharesServer } from './placeBackup';

type Marks = Pick<
  BackupManifest,
  'afterLossAt' | 'isDuringLoss' | 'lostClusterId'
>;

interface BackupFacts {
  inputs: AppInputs;
  /** As reported by the server that took the snapshot. */
  snapshot: {
    index?: number;
    nodeId?: string;
    isStale?: boolean;
    clusterId?: string;
  };
  /** Backups of this name, newest first. */
  backups: readonly BackupManifest[];
  /** The latest completed quorum repair or full restore, with the marks of the backup whose data it restored or continued. */
  restored?: Marks &
    Pick<NonNullable<RepairPlan['backup']>, 'holds'> & {
      at: string;
      /** When it was approved, if it is a quorum repair, which ends no earlier loss. */
      repairedFrom?: string;
    };
}

/** How long after a run's end a probe can first show its restore. */
const NOTICE_MS = 15_000;

function isRestoredSince({ restored }: BackupFacts, at: string): boolean {
  return restored !== undefined && restored.at >= at;
}

/** When the loss that the status reports was detected, unless the lost data has just returned. */
function openLossAt(facts: BackupFacts): string | undefined {
  const { raft } = facts.inputs;
  const byId = placeById(facts.snapshot.clusterId, raft);
  if (byId) return byId === 'other' ? raft?.lost?.at : undefined;
  const {
    repairedFrom = '',
    holds = 'expected',
    isDuringLoss,
  } = facts.restored ?? {};
  const isEnded = (at: string): boolean =>
    holds === 'expected' &&
    !isDuringLoss &&
    isRestoredSince(facts, at) &&
    at >= repairedFrom;
  return [raft?.lost, raft?.lost?.first].find(it => it && !isEnded(it.at))?.at;
}

/** The name of the data that the cluster has in place of the lost data. */
function nameDuringLoss(
  facts: BackupFacts,
  lostAt: string,
  previous?: BackupManifest,
): string {
  const { restored, snapshot, inputs } = facts;
  const isRestored = [lostAt, previous?.createdAt ?? ''].every(at =>
    isRestoredSince(facts, at),
  );
  if (restored && !restored.repairedFrom && isRestored)
    return restored.afterLossAt ?? restored.at;
  // A backup that raced with the detection has already named this loss.
  const isNamed =
    previous &&
    (previous.isDuringLoss || !totalLossOf(inputs.raft)) &&
    sharesServer(previous, [snapshot.nodeId]);
  return (isNamed && previous.afterLossAt) || lostAt;
}

/** The recorded servers, or the snapshot's server if it is none of them. */
function serversOf({ inputs, snapshot: { nodeId } }: BackupFacts) {
  const known = inputs.raft?.servers.map(server => server.nodeId) ?? [];
  const isStranger = nodeId !== undefined && !known.includes(nodeId);
  return { isStranger, nodeIds: isStranger ? [nodeId] : known };
}

/** A survivor can lag behind without any loss. */
function endsBefore({ snapshot }: BackupFacts, index = 0): boolean {
  return !snapshot.isStale && (snapshot.index ?? Infinity) < index;
}

/** Whether the snapshot is of a new cluster that no probe has shown yet. */
function isOfUnseenCluster(facts: BackupFacts): boolean {
  const { raft } = facts.inputs;
  return (
    serversOf(facts).isStranger &&
    (endsBefore(facts, raft?.highest.lastIndex) || Boolean(raft?.allLostAt))
  );
}

/** All servers can be replaced one by one, but not across two StatefulSets. */
function isOfOtherSet(facts: BackupFacts, previous: BackupManifest): boolean {
  const { nodeIds } = serversOf(facts);
  return (
    previous.setUid !== appUidOf(facts.inputs.statefulSet) &&
    Boolean(previous.consul.nodeIds?.length && nodeIds.length) &&
    !sharesServer(previous, nodeIds)
  );
}

/** Whether the cluster ID has shown a restore that no run of this plugin made. */
function isRestoredOutside(
  { inputs, restored }: BackupFacts,
  previous: BackupManifest,
): boolean {
  const at = Date.parse(inputs.raft?.restoredAt ?? '');
  return (
    at >= Date.parse(previous.createdAt) &&
    !(at <= Date.parse(restored?.at ?? '') + NOTICE_MS)
  );
}

/**
 * The `afterLossAt` of a backup that is about to be saved.
 *
 * The status reports a loss only after it has probed the new servers, and never
 * for a recreated StatefulSet or after the database was lost. So the snapshot
 * is also compared with the remembered Raft log and with the previous backup: a
 * Raft index never decreases, not even in a restore.
 */
export function lossBeforeBackup(facts: BackupFacts): string | undefined {
  const { inputs, snapshot, restored } = facts;
  const taken = facts.backups.filter(({ trigger }) => trigger !== 'upload');
  const [previous] = taken;
  const lostAt = openLossAt(facts);
  if (lostAt) return nameDuringLoss(facts, lostAt, previous);
  if (isOfUnseenCluster(facts)) return inputs.now;
  if (!previous) return undefined;
  // Data that returns gets its name back. The previous backup's ID can be pinned.
  const same = taken.find(it => it.consul.clusterId === snapshot.clusterId);
  if (snapshot.clusterId && same && same !== previous) return same.afterLossAt;
  const wasRestored = isRestoredOutside(facts, previous);
  if (!wasRestored && isRestoredSince(facts, previous.createdAt))
    return restored?.afterLossAt;
  if (endsBefore(facts, previous.consul.index) || isOfOtherSet(facts, previous))
    return inputs.now;
  return wasRestored ? undefined : previous.afterLossAt;
}

/**
 * The marks of a backup that is about to be saved.
 *
 * @internal
 */
export function marksOfBackup(facts: BackupFacts): Marks {
  const { inputs, restored } = facts;
  const afterLossAt = lossBeforeBackup(facts);
  if (afterLossAt === undefined) return {};
  const during = { afterLossAt, isDuringLoss: true };
  if (
    (totalLossOf(inputs.raft) && openLossAt(facts)) ||
    isOfUnseenCluster(facts)
  )
    return { ...during, lostClusterId: inputs.raft?.clusterId?.id };
  // The backup after an undo can be faster than the status.
  const isUndone =
    restored?.isDuringLoss &&
    Date.parse(inputs.now) - Date.parse(restored.at) <= NOTICE_MS &&
    !isLossAccepted(restored, inputs);
  return isUndone
    ? { ...during, lostClusterId: restored.lostClusterId }
    : { afterLossAt };
}

/**
 * The marks of an upload that has the emptied cluster's ID.
 *
 * @internal
 */
export function marksOfUpload(
  clusterId: string | undefined,
  raft: RaftRecord | undefined,
): Marks | undefined {
  const { id, replacedBy } = raft?.clusterId ?? {};
  return clusterId && clusterId === replacedBy && totalLossOf(raft)
    ? { afterLossAt: raft?.lost?.at, isDuringLoss: true, lostClusterId: id }
    : undefined;
}
