import { ServerView } from './serverView';

/**
 * How many entries a server lags behind the leader, which reports all log ends
 * at one moment.
 */
export function entriesBehind(
  nodeId: string | undefined,
  { probe }: ServerView,
): number {
  const endOf = (id: string | undefined) =>
    probe.raftServers?.find(server => server.nodeId === id)?.lastIndex;
  return (endOf(probe.nodeId) ?? 0) - (endOf(nodeId) ?? Infinity);
}

const CONSUL_DEFAULT = 250;

/** The entries that a healthy follower may lack: the leader's `autopilot.max_trailing_logs`. */
export function trailingLogs(leader: ServerView | undefined): number {
  return leader?.probe.config?.maxTrailingLogs ?? CONSUL_DEFAULT;
}
