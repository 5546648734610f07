import { AppInputs, RaftRecord, RecordedServer } from '../../../model';
import {
  pickReportingServer,
  RaftAnswer,
  raftAnswersOf,
  ReportingServer,
} from './raftAnswers';
import {
  findFormerServer,
  hasDivergedLog,
  isAhead,
  isLossAccepted,
  mostUpToDate,
} from './raftMarks';
import { withTotalLoss } from './totalLoss';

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
 * Whether these servers were already running when a restore or an operator
 * accepted a loss, which this backend has then only missed.
 */
function wasAccepted(answers: readonly RaftAnswer[], inputs: AppInputs) {
  return inputs.pods
    .filter(pod => answers.some(({ mark }) => mark.ordinal === pod.ordinal))
    .flatMap(pod => pod.containers)
    .every(({ startedAt: at = inputs.now }) => isLossAccepted({ at }, inputs));
}

/**
 * Records the Raft configuration, and a loss if the cluster now has another
 * log.
 */
function withServers(
  before: RaftRecord,
  reporter: ReportingServer,
  answers: readonly RaftAnswer[],
  inputs: AppInputs,
): RaftRecord {
  const { mark, active } = reporter;
  const servers = withNames(before.servers, reporter.servers);
  if (isSame(before.servers, servers)) return before;
  const { allLostAt: _, ...kept } = before;
  const next = { ...kept, servers, former: formerOf(before, servers) };
  if (!hasDivergedLog(before, active, mark)) {
    if (!isOtherCluster(before, reporter)) return next;
    if (!before.lost && wasAccepted(answers, inputs))
      return { ...next, highest: mark };
  }
  const { lost, ...rest } = { ...next, highest: mark };
  const outdated = findFormerServer(before, active);
  if (lost && outdated && isBack(lost, servers)) return rest;
  return {
    ...rest,
    lost: {
      at: inputs.now,
      // Of two consecutive losses, report the larger.
      highest:
        lost && isAhead(lost.highest, before.highest)
          ? lost.highest
          : before.highest,
      ...(outdated && { outdated }),
    },
  };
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
 * Consul's default `raft_snapshot_threshold`: the entries between ordinary
 * snapshots.
 */
const SNAPSHOT_THRESHOLD = 16_384;

/**
 * Whether a snapshot was restored into the new cluster. All servers get it from
 * the leader, so their snapshots end at the same index; ordinary snapshots are
 * taken independently. With a single server, only the index shows a restore:
 * Raft numbers a restored snapshot beyond the end of its log. So a snapshot
 * counts as restored if it ends before an ordinary one is due, or jumps further
 * than that threshold between two of its responses.
 */
function isRestored(
  { highest }: RaftRecord,
  { servers }: RaftRecord,
  answers: readonly RaftAnswer[],
  { backups }: AppInputs,
): boolean {
  const voters = servers
    .filter(({ voter }) => voter)
    .map(({ nodeId }) => answers.find(({ mark }) => mark.nodeId === nodeId));
  const followers = voters.filter(answer => !answer?.leads);
  // A backup after the restore gives the leader a newer snapshot.
  const [end, ...others] = (followers.length > 1 ? followers : voters).map(
    answer => answer?.snapshotIndex,
  );
  if (!end) return false;
  if (others.length > 0) {
    return (
      others.every(other => other === end) &&
      voters.every(answer => answer && answer.snapshotIndex >= end)
    );
  }
  // On a single server, one of this plugin's backups looks like a restore.
  if (backups) return false;
  const leap = end - highest.lastIndex;
  const isSameLog = servers.some(({ nodeId }) => nodeId === highest.nodeId);
  return (
    leap > 0 &&
    (end < SNAPSHOT_THRESHOLD || (isSameLog && leap > SNAPSHOT_THRESHOLD))
  );
}

/**
 * An operator who excluded a server in a repair has accepted losing the writes
 * that only it had.
 */
function isExcluded({ highest }: Loss, { leftOut = [] }: AppInputs): boolean {
  return leftOut.includes(highest.nodeId);
}

/**
 * Updates an app's Raft record with an observation.
 *
 * @param previous - the result of the previous call.
 * @returns the same object if nothing changed; `undefined` while there is
 * nothing to record.
 *
 * @public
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
  let next = reporter
    ? asSeen(withServers(before, reporter, answers, inputs))
    : before;
  next = withTotalLoss(next, answers, inputs);
  const ids = new Set(next.servers.map(({ nodeId }) => nodeId));
  const best = mostUpToDate(answers.filter(({ mark }) => ids.has(mark.nodeId)));
  if (best && isAhead(best.mark, next.highest)) {
    next = { ...next, highest: best.mark };
  }
  const { lost, ...rest } = next;
  if (!lost) return next;
  if (!lost.outdated && isRestored(before, next, answers, inputs)) {
    return { ...rest, restoredAt: inputs.now };
  }
  const isOver =
    isLossAccepted(lost, inputs) || (lost.outdated && isExcluded(lost, inputs));
  return isOver ? rest : next;
}
