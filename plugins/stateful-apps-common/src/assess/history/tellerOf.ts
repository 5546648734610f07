import { RaftMark, RaftRecord, RecordedServer } from '../../model';
import { RaftAnswer } from '../consul/history/raftAnswers';
import { mostUpToDate } from './furthest';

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
