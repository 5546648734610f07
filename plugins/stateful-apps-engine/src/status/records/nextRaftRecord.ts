import { AppInputs, RaftRecord, RecordedServer } from '../../common';
import { isLossAccepted } from '../acceptedLoss';
import {
  findFormerServer,
  hasDivergedLog,
  isAhead,
  mostUpToDate,
} from '../consul/raftMarks';
import {
  nextLoss,
  remainingLoss,
  wasAccepted,
  withLoss,
  withRestoredLoss,
} from './losses';
import {
  pickReportingServer,
  raftAnswersOf,
  ReportingServer,
} from './raftAnswers';
import { withTotalLoss } from './totalLoss';
import { withClusterId } from './withClusterId';

/**
 * Gossip eventually forgets lost servers, and Raft then names them `(unknown)`.
 */
function withNames(
  before: readonly RecordedServer[],
  servers: readonly RecordedServer[],
): readonly RecordedServer[] {
  return servers.map(server => {
    if (server.node !== '(unknown)') return server;
    const known = before.find(({ nodeId }) => nodeId === server.nodeId);
    return { ...server, node: known?.node ?? server.node };
  });
}

const MAX_FORMER = 20;

/** The servers that have left Raft. */
function formerOf(
  { servers, former = [] }: RaftRecord,
  now: readonly RecordedServer[],
): string[] {
  const ids = new Set(now.map(({ nodeId }) => nodeId));
  return [...servers.map(({ nodeId }) => nodeId), ...former]
    .filter(nodeId => !ids.has(nodeId))
    .slice(0, MAX_FORMER);
}

/** Ignores order: the servers that formed a cluster each have their own. */
function isSame(
  a: readonly RecordedServer[],
  b: readonly RecordedServer[],
): boolean {
  return (
    a.length === b.length &&
    a.every(server => {
      const other = b.find(({ nodeId }) => nodeId === server.nodeId);
      return (
        other !== undefined &&
        server.address === other.address &&
        server.voter === other.voter &&
        server.node === other.node
      );
    })
  );
}

type Loss = NonNullable<RaftRecord['lost']>;

/**
 * Whether the lost log is back, and the server with outdated data is out of
 * Raft.
 */
function isBack(
  { highest, outdated }: Loss,
  servers: readonly RecordedServer[],
): boolean {
  const ids = servers.map(({ nodeId }) => nodeId);
  return ids.includes(highest.nodeId) && !(outdated && ids.includes(outdated));
}

/**
 * Whether the servers lead another cluster, although its log did not shrink.
 * A term has one leader, so a new leader of the same cluster has a later term.
 */
function isOtherCluster(
  { servers, former = [], highest, allLostAt }: RaftRecord,
  { active, leader }: ReportingServer,
): boolean {
  const isRecorded = ({ nodeId }: { nodeId: string }) =>
    servers.some(server => server.nodeId === nodeId);
  if (active.some(isRecorded)) return false;
  if (allLostAt) return true;
  if (!leader || isRecorded(leader) || former.includes(leader.nodeId))
    return false;
  return leader.term <= highest.lastTerm;
}

/**
 * Records the Raft configuration, and a loss if the cluster now has another
 * log.
 */
function withServers(
  before: RaftRecord,
  reporter: ReportingServer,
  inputs: AppInputs,
): RaftRecord {
  const { mark, active } = reporter;
  const servers = withNames(before.servers, reporter.servers);
  if (isSame(before.servers, servers)) return before;
  const { allLostAt: _, ...kept } = before;
  const next = { ...kept, servers, former: formerOf(before, servers) };
  if (!hasDivergedLog(before, active, mark)) {
    if (!isOtherCluster(before, reporter)) return next;
    if (!before.lost && wasAccepted(next, inputs))
      return { ...next, highest: mark };
  }
  const { lost } = before;
  const outdated = findFormerServer(before, active);
  const replaced = { ...next, highest: mark };
  if (lost && outdated) {
    if (isBack(lost.first ?? lost, servers)) return withLoss(replaced);
    if (isBack(lost, servers)) return withLoss(replaced, lost.first);
  }
  return withLoss(replaced, nextLoss(before, inputs, outdated));
}

/**
 * Clears `isResumed` once Raft membership has been observed after loading the
 * record.
 */
function asSeen(record: RaftRecord): RaftRecord {
  const { isResumed, ...seen } = record;
  return isResumed ? seen : record;
}

/**
 * Updates an app's Raft record with an observation.
 *
 * @param previous - the result of the previous call.
 * @returns the same object if nothing changed; `undefined` while there is
 * nothing to record.
 */
export function nextRaftRecord(
  previous: RaftRecord | undefined,
  inputs: AppInputs,
): RaftRecord | undefined {
  const answers = raftAnswersOf(inputs);
  const reporter = pickReportingServer(answers, previous);
  const before: RaftRecord | undefined =
    previous ??
    (reporter && {
      highest: reporter.mark,
      servers: reporter.servers,
      former: [],
    });
  if (!before) return undefined;
  let next = reporter ? asSeen(withServers(before, reporter, inputs)) : before;
  next = withTotalLoss(next, answers, inputs);
  const ids = new Set(next.servers.map(({ nodeId }) => nodeId));
  const best = mostUpToDate(answers.filter(({ mark }) => ids.has(mark.nodeId)));
  if (best && isAhead(best.mark, next.highest)) {
    next = { ...next, highest: best.mark };
  }
  const logs = { before: before.highest, now: best?.mark ?? next.highest };
  next = withRestoredLoss(withClusterId(next, logs, inputs), inputs);
  const lost = remainingLoss(next, inputs);
  if (lost === next.lost) return next;
  if (!next.lost || !isLossAccepted(next.lost, inputs))
    return withLoss(next, lost);
  // The accepted data is now the data to keep, whichever ID it shows.
  const { clusterId: _, ...ended } = withLoss(next);
  return withClusterId(ended, logs, inputs);
}
