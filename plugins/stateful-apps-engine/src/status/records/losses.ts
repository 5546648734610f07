import { AppInputs, appUidOf, RaftRecord } from '../../common';
import { isLossAccepted, withEarlierAcceptance } from '../acceptedLoss';
import { compareClusterId } from '../consul/clusterId';
import { isAhead, totalLossOf } from '../consul/raftMarks';
import { raftAnswersOf } from './raftAnswers';

type Loss = NonNullable<RaftRecord['lost']>;

/**
 * The loss of the recorded log, on top of any unresolved one.
 *
 * @param outdated - the former server whose data took its place.
 */
export function nextLoss(
  { lost, highest }: Pick<RaftRecord, 'lost' | 'highest'>,
  inputs: AppInputs,
  outdated?: string,
): Loss {
  // A loss of all data says more than the outdated data before it.
  const first = lost?.first?.outdated ? lost : (lost?.first ?? lost);
  return {
    ...withEarlierAcceptance({ at: inputs.now }, inputs),
    // Of two consecutive losses, report the larger.
    highest: lost && isAhead(lost.highest, highest) ? lost.highest : highest,
    ...(outdated && { outdated }),
    ...(first && {
      first: {
        at: first.at,
        highest: first.highest,
        ...(first.outdated && { outdated: first.outdated }),
        ...(first.earlierAcceptance && {
          earlierAcceptance: first.earlierAcceptance,
        }),
      },
    }),
  };
}

/** The record with another loss, or without any. */
export function withLoss(record: RaftRecord, lost?: Loss): RaftRecord {
  const { lost: _, ...rest } = record;
  return lost ? { ...rest, lost } : rest;
}

/** Records the loss that a restore has brought back, once. Neither the log nor the servers show it. */
export function withRestoredLoss(
  record: RaftRecord,
  inputs: AppInputs,
): RaftRecord {
  const {
    setUid,
    at: emptiedAt,
    lostClusterId: id,
    bringsLoss,
  } = inputs.emptied ?? {};
  if (!bringsLoss || setUid !== appUidOf(inputs.statefulSet)) return record;
  if (!emptiedAt || emptiedAt === record.emptiedAt) return record;
  if (totalLossOf(record)) return { ...record, emptiedAt };
  // The recorded ID can be that of either data, so the plan names the lost data.
  const { clusterId, ...rest } = record;
  const expected = id &&
    clusterId && { clusterId: { id, holders: clusterId.holders } };
  const lost = { ...nextLoss(record, inputs), at: emptiedAt };
  return { ...rest, ...expected, emptiedAt, lost };
}

/** Since when one of the recorded servers has run, so that no later loss can have happened. ISO 8601. */
function runningSince({ servers }: RaftRecord, inputs: AppInputs): string {
  const { pods, now } = inputs;
  const starts = raftAnswersOf(inputs)
    .filter(({ mark }) => servers.some(it => it.nodeId === mark.nodeId))
    .flatMap(({ mark }) => pods.filter(it => it.ordinal === mark.ordinal))
    .map(({ containers }) =>
      Math.max(
        ...containers
          .filter(it => !it.init)
          .map(it => Date.parse(it.startedAt ?? now)),
      ),
    )
    .filter(Number.isFinite);
  return new Date(Math.min(...starts, Date.parse(now))).toISOString();
}

/**
 * Whether the recorded servers were already running when a restore or an
 * operator accepted a loss, which this backend has then only missed.
 */
export function wasAccepted(record: RaftRecord, inputs: AppInputs): boolean {
  const loss = { at: runningSince(record, inputs) };
  return isLossAccepted(withEarlierAcceptance(loss, inputs), inputs);
}

/** Whether the latest loss is only the empty cluster that a verified rebuild passed through. */
function isOfRebuild(
  { at, highest, first }: Loss,
  record: RaftRecord,
  inputs: AppInputs,
): boolean {
  const { rebuild, statefulSet } = inputs;
  if (!rebuild || rebuild.setUid !== appUidOf(statefulSet)) return false;
  const approvedAt = Date.parse(rebuild.approvedAt);
  if (Date.parse(at) < approvedAt) return false;
  const wasVerified = [at, runningSince(record, inputs)].some(
    it => Date.parse(it) <= Date.parse(rebuild.verifiedAt),
  );
  if (first) return wasVerified;
  // A backend that missed an earlier loss remembers other data than the rebuild saved.
  const { change } = compareClusterId(record, inputs) ?? {};
  if (change && change !== 'same') return false;
  if (wasVerified && rebuild.nodeIds.includes(highest.nodeId)) return true;
  // If servers were replaced around an unobserved rebuild, only the data links the clusters.
  return (
    change === 'same' &&
    at === inputs.now &&
    Date.parse(highest.at) <= approvedAt &&
    record.highest.lastIndex >= highest.lastIndex
  );
}

/** What remains of the record's loss after the decisions of operators and repairs. */
export function remainingLoss(
  record: RaftRecord,
  inputs: AppInputs,
): Loss | undefined {
  const { lost } = record;
  if (!lost || isLossAccepted(lost, inputs)) return undefined;
  // An operator who excluded a server in a repair has accepted losing the writes that only it had.
  const isOver = lost.outdated
    ? inputs.leftOut?.includes(lost.highest.nodeId)
    : isOfRebuild(lost, record, inputs);
  return isOver ? lost.first : lost;
}
