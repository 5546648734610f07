import { RaftServer } from './LogEntry';
import { Reached } from './RaftDependencies';
import { VoteRequest } from './RaftPeer';

export interface Poll {
  granted: number;
  refused: number;
  /** The errors of the voters that did not respond. */
  failures: Array<{ server: RaftServer; error: string; silent: boolean }>;
  /** The highest term that any voter reported. */
  newest: number;
}

/** Asks all voters for their vote; the candidate's own is granted. */
export function pollVoters(
  request: VoteRequest,
  configuration: readonly RaftServer[],
  reach: (server: RaftServer) => Reached,
): Poll {
  const poll: Poll = { granted: 0, refused: 0, failures: [], newest: 0 };
  for (const server of configuration.filter(({ voter }) => voter)) {
    if (server.id === request.candidate) {
      poll.granted += 1;
      continue;
    }
    const { peer, error = 'EOF', silent = false } = reach(server);
    const answer = peer?.requestVote(request);
    if (!answer) poll.failures.push({ server, error, silent });
    else if (answer.granted) poll.granted += 1;
    else poll.refused += 1;
    poll.newest = Math.max(poll.newest, answer?.term ?? 0);
  }
  return poll;
}
