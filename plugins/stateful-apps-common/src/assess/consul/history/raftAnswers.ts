import {
  AppInputs,
  ConsulProbe,
  RaftMark,
  RaftRecord,
  RecordedServer,
} from '../../../model';
import { mostUpToDate } from './raftMarks';

/** What one server says that has a part in raft. @internal */
export interface RaftAnswer {
  mark: RaftMark;
  /** The last entry of its newest snapshot, 0 where it has none. */
  snapshotIndex: number;
  /** `ip:port`, `''` when it knows none. */
  leader?: string;
  leads: boolean;
  servers?: RecordedServer[];
}

/** How far a server's log reaches; only of one that is in raft, as an empty one has no part in it. */
function markOf(probe: ConsulProbe, ordinal: number): RaftMark | undefined {
  const { raft, nodeId, peers, raftServers, at } = probe;
  if (!nodeId || !raft?.lastLogIndex || raft.lastLogTerm === undefined) {
    return undefined;
  }
  if (!peers?.length && !raftServers?.length) return undefined;
  return {
    lastTerm: raft.lastLogTerm,
    lastIndex: raft.lastLogIndex,
    ...(raft.commitIndex !== undefined && { commitIndex: raft.commitIndex }),
    nodeId,
    ordinal,
    at,
  };
}

/** Raft's configuration as a server tells it that has a leader; without one it may be long outdated. */
function serversOf({
  leader,
  raftServers,
}: ConsulProbe): RecordedServer[] | undefined {
  if (!leader || !raftServers?.some(server => server.voter)) return undefined;
  return raftServers.map(({ nodeId, node, address, voter }) => ({
    nodeId,
    node,
    address,
    voter,
  }));
}

/** @internal */
export function raftAnswersOf({ pods, probes }: AppInputs): RaftAnswer[] {
  return pods.flatMap(({ uid, ordinal }): RaftAnswer[] => {
    const probe = probes.get(uid);
    if (probe?.kind !== 'consul' || ordinal === undefined) return [];
    const mark = markOf(probe, ordinal);
    if (!mark) return [];
    const { leader, raft } = probe;
    const servers = serversOf(probe);
    return [
      {
        mark,
        snapshotIndex: raft?.snapshotIndex ?? 0,
        leader,
        leads: raft?.state === 'Leader',
        ...(servers && { servers }),
      },
    ];
  });
}

/** One that has a leader, and so knows who is in raft. @internal */
export interface ReportingServer {
  mark: RaftMark;
  servers: RecordedServer[];
  /** Of these servers those that say that they have the same leader. */
  active: ReadonlyArray<{ nodeId: string; leads: boolean }>;
}

function tellersAmong(answers: readonly RaftAnswer[]): ReportingServer[] {
  return answers.flatMap(({ mark, leader, servers }): ReportingServer[] => {
    if (!servers) return [];
    const ids = new Set(servers.map(({ nodeId }) => nodeId));
    const active = answers
      .filter(other => other.leader === leader && ids.has(other.mark.nodeId))
      .map(({ mark: { nodeId }, leads }) => ({ nodeId, leads }));
    // An empty server at a reused address gets the log of the cluster that had a voter there.
    return active.length > 0 ? [{ mark, servers, active }] : [];
  });
}

/**
 * Whether it can be told if the servers of before have this log. Some may be in
 * raft's configuration by name alone: who forms a new cluster takes in whomever
 * gossip has not forgotten, also the dead. So one of them has to speak, or the
 * leader; one that had left raft speaks for nobody who stayed.
 */
function isClear(
  { servers, active }: ReportingServer,
  before: Pick<RaftRecord, 'servers' | 'former'>,
): boolean {
  const stayed = before.servers.map(({ nodeId }) => nodeId);
  const named = [stayed, before.former ?? []].find(ids =>
    servers.some(({ nodeId }) => ids.includes(nodeId)),
  );
  return (
    !named ||
    active.some(({ nodeId, leads }) => leads || named.includes(nodeId))
  );
}

/**
 * Whose word on raft's configuration counts. While servers that we know have a
 * leader, others do not take their place: one that runs again after a halt
 * may still hold itself for the leader.
 *
 * @internal
 */
export function pickReportingServer(
  answers: readonly RaftAnswer[],
  before: Pick<RaftRecord, 'servers' | 'former'> = { servers: [] },
): ReportingServer | undefined {
  const ids = new Set(before.servers.map(({ nodeId }) => nodeId));
  const tellers = tellersAmong(answers).filter(each => isClear(each, before));
  const ofKnown = tellers.filter(({ servers }) =>
    servers.some(({ nodeId }) => ids.has(nodeId)),
  );
  return mostUpToDate(ofKnown) ?? mostUpToDate(tellers);
}
