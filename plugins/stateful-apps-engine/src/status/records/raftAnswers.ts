import {
  AppInputs,
  ConsulProbe,
  RaftMark,
  RaftRecord,
  RecordedServer,
} from '../../common';
import { mostUpToDate } from '../consul/raftMarks';

/** The response of a server that is in Raft. */
export interface RaftAnswer {
  mark: RaftMark;
  /** `ip:port`, or `''` if the server knows no leader. */
  leader?: string;
  leads: boolean;
  /** Its current term, which can be later than that of its last entry. */
  term: number;
  servers?: RecordedServer[];
}

/**
 * The end of a server's log. Only for servers in Raft, which an empty server is
 * not.
 */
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

/**
 * The Raft configuration, if the server has a leader. Without one it may be
 * long outdated.
 */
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
        leader,
        leads: raft?.state === 'Leader',
        term: Math.max(raft?.term ?? 0, mark.lastTerm),
        ...(servers && { servers }),
      },
    ];
  });
}

/** A server that has a leader, and so knows the current Raft membership. */
export interface ReportingServer {
  mark: RaftMark;
  servers: RecordedServer[];
  /** The listed servers that report the same leader. */
  active: ReadonlyArray<{ nodeId: string; leads: boolean }>;
  /** Absent if the leader neither responds nor is listed at its address. */
  leader?: { nodeId: string; term: number };
}

function reportersAmong(answers: readonly RaftAnswer[]): ReportingServer[] {
  return answers.flatMap(({ mark, servers, ...own }): ReportingServer[] => {
    if (!servers) return [];
    const ids = new Set(servers.map(({ nodeId }) => nodeId));
    const agreeing = answers.filter(
      other => other.leader === own.leader && ids.has(other.mark.nodeId),
    );
    // An empty server at a reused address gets the log of the cluster that had a voter there.
    if (agreeing.length === 0) return [];
    const active = agreeing.map(({ mark: { nodeId }, leads }) => ({
      nodeId,
      leads,
    }));
    const { nodeId } =
      active.find(({ leads }) => leads) ??
      servers.find(({ address }) => address === own.leader) ??
      {};
    const term = Math.max(own.term, ...agreeing.map(it => it.term));
    return [
      { mark, servers, active, ...(nodeId && { leader: { nodeId, term } }) },
    ];
  });
}

/**
 * Whether it can be determined if the recorded servers share this log. Being in
 * the configuration is not enough: a new cluster adds every server that gossip
 * remembers, even dead ones. So one of them, or the leader, must respond. A
 * server that had left Raft proves nothing about those that stayed.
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
 * The server whose Raft configuration is trusted. Known servers with a leader
 * outrank others, because a server that resumes after a halt may still report
 * being the leader.
 */
export function pickReportingServer(
  answers: readonly RaftAnswer[],
  before: Pick<RaftRecord, 'servers' | 'former'> = { servers: [] },
): ReportingServer | undefined {
  const ids = new Set(before.servers.map(({ nodeId }) => nodeId));
  const reporters = reportersAmong(answers).filter(each =>
    isClear(each, before),
  );
  const ofKnown = reporters.filter(({ servers }) =>
    servers.some(({ nodeId }) => ids.has(nodeId)),
  );
  return mostUpToDate(ofKnown) ?? mostUpToDate(reporters);
}
