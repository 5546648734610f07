import { ServerView } from './ServerView.part';

const CONSUL_DEFAULT = 250;

/** The entries that a healthy follower may lack: the leader's `autopilot.max_trailing_logs`. @internal */
export function trailingLogs(leader: ServerView | undefined): number {
  return leader?.probe.config?.maxTrailingLogs ?? CONSUL_DEFAULT;
}
