import { ServerView } from './serverView';

/**
 * Entries by which the log of a server is shorter than that of the leader, who
 * tells the ends of all logs at one moment.
 *
 * @internal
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

/** The entries that a healthy follower may lack: the leader's `autopilot.max_trailing_logs`. @internal */
export function trailingLogs(leader: ServerView | undefined): number {
  return leader?.probe.config?.maxTrailingLogs ?? CONSUL_DEFAULT;
}
