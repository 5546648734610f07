import { AppInputs, ConsulProbe, RaftMark, RecordedServer } from '../../../model';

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
