import { AppInputs, RaftRecord, RecordedServer } from '../../../model';
import {
  pickReportingServer,
  RaftAnswer,
  raftAnswersOf,
  ReportingServer,
} from './raftAnswers';
import {
  findFormerServers,
  hasDivergedLog,
  isAhead,
  isLossAccepted,
  mostUpToDate,
} from './raftMarks';

/** Gossip forgets lost servers in time, and raft then calls them `(unknown)`. */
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

/** Servers that have left raft by now. */
function formerOf(
  { servers, former = [] }: RaftRecord,
  now: readonly RecordedServer[],
): string[] {
  const ids = new Set(now.map(({ nodeId }) => nodeId));
  return [...servers.map(({ nodeId }) => nodeId), ...former]
    .filter(nodeId => !ids.has(nodeId))
    .slice(0, MAX_FORMER);
}

/** The order does not count: servers that formed a cluster each have their own. */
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

/** Whether the very log that was lost leads, and whoever had gone on without it is out of raft. */
function isBack(
  { highest, outdated }: Loss,
  servers: readonly RecordedServer[],
): boolean {
  const ids = servers.map(({ nodeId }) => nodeId);
  return ids.includes(highest.nodeId) && !(outdated && ids.includes(outdated));
}

/** Takes in raft's configuration, and with it whether another log leads now. */
function withServers(
  before: RaftRecord,
  { mark, servers: told, active }: ReportingServer,
  at: string,
): RaftRecord {
  const servers = withNames(before.servers, told);
  if (isSame(before.servers, servers)) return before;
  const next = { ...before, servers, former: formerOf(before, servers) };
  if (!hasDivergedLog(before, active, mark)) return next;
  const { lost, ...rest } = { ...next, highest: mark };
  const outdated = findFormerServers(before, active);
  if (lost && outdated && isBack(lost, servers)) return rest;
  return {
    ...rest,
    lost: {
      at,
      // Of two losses in a row the one that cost more is told.
      highest:
        lost && isAhead(lost.highest, before.highest)
          ? lost.highest
          : before.highest,
      ...(outdated && { outdated }),
    },
  };
}

/** Who is in raft has been seen since the record was loaded. */
function asSeen(record: RaftRecord): RaftRecord {
  const { isResumed, ...seen } = record;
  return isResumed ? seen : record;
}

/** So many entries raft writes before it makes an ordinary snapshot, where Consul's `raft_snapshot_threshold` is not set. */
const SNAPSHOT_THRESHOLD = 16_384;

/**
 * Whether a snapshot was restored into the new cluster. All its servers get it
 * from the leader, so that theirs end with the same entry; an ordinary one each
 * makes at its own time. Where there is one server alone, only the index tells
 * them apart: raft gives a restored snapshot one beyond the end of its log. One
 * that ends before an ordinary one is due, or leaps further than that, is such.
 */
function isRestored(
  { servers, highest }: RaftRecord,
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
  return leap > 0 && (end < SNAPSHOT_THRESHOLD || leap > SNAPSHOT_THRESHOLD);
}

/** Whoever had a repair leave a server out has accepted that what only it had is lost. */
function isLeftOut({ highest }: Loss, { leftOut = [] }: AppInputs): boolean {
  return leftOut.includes(highest.nodeId);
}

/**
 * What is to be remembered of an app's raft after an observation.
 *
 * @param previous - what the previous call returned.
 * @returns the same object where nothing is new; `undefined` while there is
 * nothing to remember.
 * @public
 */
export function nextRaftRecord(
  previous: RaftRecord | undefined,
  inputs: AppInputs,
): RaftRecord | undefined {
  const answers = raftAnswersOf(inputs);
  const teller = pickReportingServer(answers, previous);
  const before: RaftRecord | undefined =
    previous ??
    (teller && { highest: teller.mark, servers: teller.servers, former: [] });
  if (!before) return undefined;
  let next = teller ? asSeen(withServers(before, teller, inputs.now)) : before;
  const ids = new Set(next.servers.map(({ nodeId }) => nodeId));
  const best = mostUpToDate(answers.filter(({ mark }) => ids.has(mark.nodeId)));
  if (best && isAhead(best.mark, next.highest)) {
    next = { ...next, highest: best.mark };
  }
  const { lost, ...rest } = next;
  if (!lost) return next;
  if (!lost.outdated && isRestored(before, answers, inputs)) {
    return { ...rest, restoredAt: inputs.now };
  }
  const isOver =
    isLossAccepted(lost, inputs) || (lost.outdated && isLeftOut(lost, inputs));
  return isOver ? rest : next;
}
