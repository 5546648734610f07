import { RaftServer } from './LogEntry';
import { VoteRequest } from './RaftPeer';
import { RaftTerm } from './StoredRaft';

/** What a server knows when it is asked for its vote. */
export interface Voter {
  readonly term: RaftTerm;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly configuration: readonly RaftServer[];
  /** Id of the leader that it hears. */
  readonly leader: string | undefined;
}

export interface VoteVerdict {
  granted: boolean;
  /**
   * Whether the voter adopts the candidate's term, even if it refuses the vote.
   */
  adopts: boolean;
  /** The reason for a refusal, if Consul logs one. */
  refusal?: string;
}

/**
 * Whether a server votes for a candidate. It refuses while it knows a leader,
 * unless that leader is transferring leadership. It never votes twice in a
 * term, or for a candidate whose log is behind its own.
 */
export function judgeVote(request: VoteRequest, voter: Voter): VoteVerdict {
  const { candidate, term, lastIndex, lastTerm, pre, transfer } = request;
  const { configuration, leader } = voter;
  const known = configuration.find(({ id }) => id === candidate);
  const refuse = (refusal?: string, adopts = false) => ({
    granted: false,
    adopts,
    refusal,
  });
  if (configuration.length > 0 && !known) {
    return refuse('node is not in configuration');
  }
  if (leader && leader !== candidate && !transfer) {
    return refuse('we have a leader');
  }
  if (term < voter.term.current) return refuse();
  const adopts = !pre && term > voter.term.current;
  if (known && !known.voter) return refuse('node is not a voter', adopts);
  if (!pre && voter.term.votedIn === term) {
    return { granted: voter.term.votedFor === candidate, adopts };
  }
  if (voter.lastTerm > lastTerm) {
    return refuse('our last term is greater', adopts);
  }
  if (voter.lastTerm === lastTerm && voter.lastIndex > lastIndex) {
    return refuse('our last index is greater', adopts);
  }
  return { granted: true, adopts };
}
