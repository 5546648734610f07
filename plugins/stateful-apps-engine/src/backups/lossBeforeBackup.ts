import { AppInputs, appUidOf, BackupManifest } from '../common';
import { isLossAccepted } from '../status/acceptedLoss';
import { totalLossOf } from '../status/records/losses';
import { sharesServer } from './loss';

interface BackupFacts {
  inputs: AppInputs;
  /** As reported by the server that took the snapshot. */
  snapshot: { index?: number; nodeId?: string; isStale?: boolean };
  /** Backups of this name, newest first. */
  backups: readonly BackupManifest[];
  /** The latest completed quorum repair or full restore. */
  restored?: {
    at: string;
    /** That of the backup whose data it restored or continued. */
    afterLossAt?: string;
    isDuringLoss?: boolean;
    /** When it was approved, if it is a quorum repair, which ends no earlier loss. */
    repairedFrom?: string;
  };
}

/** How long after a run's end a probe can first show its restore. */
const NOTICE_MS = 15_000;

function isRestoredSince({ restored }: BackupFacts, at: string): boolean {
  return restored !== undefined && restored.at >= at;
}

/** When the loss that the status reports was detected, unless a run has just ended it. */
function openLossAt(facts: BackupFacts): string | undefined {
  const { lost } = facts.inputs.raft ?? {};
  const { repairedFrom = '' } = facts.restored ?? {};
  return [lost, lost?.first].find(
    it => it && (!isRestoredSince(facts, it.at) || it.at < repairedFrom),
  )?.at;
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
 *
 * @internal
 */
export function lossBeforeBackup(facts: BackupFacts): string | undefined {
  const { inputs, snapshot, restored } = facts;
  const previous = facts.backups.find(({ trigger }) => trigger !== 'upload');
  const lostAt = openLossAt(facts);
  if (lostAt) {
    // A backup that raced with the detection has already named this loss.
    const isNamed =
      previous?.afterLossAt && sharesServer(previous, [snapshot.nodeId]);
    return isNamed ? previous.afterLossAt : lostAt;
  }
  if (isOfUnseenCluster(facts)) return inputs.now;
  if (!previous) return undefined;
  const wasRestored = isRestoredOutside(facts, previous);
  if (!wasRestored && isRestoredSince(facts, previous.createdAt))
    return restored?.afterLossAt;
  if (endsBefore(facts, previous.consul.index) || isOfOtherSet(facts, previous))
    return inputs.now;
  return wasRestored ? undefined : previous.afterLossAt;
}

/**
 * Whether a backup that is about to be saved is of a cluster whose loss of all
 * data the status reports, or is about to report.
 *
 * @internal
 */
export function isDuringLoss(facts: BackupFacts): boolean {
  const { inputs, restored } = facts;
  if (lossBeforeBackup(facts) === undefined) return false;
  if (totalLossOf(inputs.raft) || isOfUnseenCluster(facts)) return true;
  // The backup after a restore can be faster than the status.
  return Boolean(
    restored?.isDuringLoss &&
    !restored.repairedFrom &&
    Date.parse(inputs.now) - Date.parse(restored.at) <= NOTICE_MS &&
    !isLossAccepted(restored, inputs),
  );
}
