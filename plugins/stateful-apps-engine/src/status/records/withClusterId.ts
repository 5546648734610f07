import { AppInputs, RaftMark, RaftRecord } from '../../common';
import { isLossAccepted } from '../acceptedLoss';
import {
  compareClusterId,
  idOfNewServers,
  isSecondary,
} from '../consul/clusterId';
import { nextLoss, wasAccepted, withLoss } from './losses';

/** Notes the ID that new servers show, beside the recorded one. */
function withReplacement(record: RaftRecord, id?: string): RaftRecord {
  const { clusterId } = record;
  return clusterId && id && id !== clusterId.replacedBy
    ? { ...record, clusterId: { ...clusterId, replacedBy: id } }
    : record;
}

/**
 * Applies what Consul's cluster ID shows: a loss that the logs do not reveal,
 * a restore, or the return of lost data.
 *
 * @param logs - the end of the recorded log before this observation, and of the servers' log now.
 */
export function withClusterId(
  record: RaftRecord,
  logs: { before: RaftMark; now: RaftMark },
  inputs: AppInputs,
): RaftRecord {
  const { clusterId, ...withoutId } = record;
  if (isSecondary(inputs)) return clusterId ? withoutId : record;
  const { lost, allLostAt } = record;
  const { now } = inputs;
  const finding = compareClusterId(record, inputs);
  if (!finding || allLostAt)
    return withReplacement(record, idOfNewServers(record, inputs));

  const { present, change } = finding;
  const adopted = { ...record, clusterId: present };
  const replaced = (): RaftRecord => ({
    ...withReplacement(record, present.id),
    highest: logs.now,
    lost: nextLoss({ highest: logs.before }, inputs),
  });
  if (!lost) {
    if (change === 'restored') return { ...adopted, restoredAt: now };
    if (change === 'replaced' && !wasAccepted(record, inputs))
      return replaced();
    return JSON.stringify(present) === JSON.stringify(clusterId)
      ? record
      : adopted;
  }
  const { replacedBy } = clusterId ?? {};
  if (change === 'same') {
    // Outdated data has the same ID as the newer data.
    const outdated = lost.first?.outdated ? lost.first : undefined;
    return replacedBy && !lost.outdated
      ? { ...withLoss(adopted, outdated), restoredAt: now, recoveredAt: now }
      : record;
  }
  // During a gap in observation, the accepted data can be lost too.
  const isLostAgain =
    change === 'replaced' &&
    present.id !== replacedBy &&
    isLossAccepted(lost, inputs) &&
    !wasAccepted(record, inputs);
  return isLostAgain ? replaced() : withReplacement(record, present.id);
}
