import { AgentLog } from '../AgentLog';
import { describeServers } from './describeServers';
import { RaftServer } from './LogEntry';
import { Poll } from './pollVoters';
import { ConfigurationChange } from './Raft';
import { VoteRequest } from './RaftPeer';

type Fields = Readonly<Record<string, string | number>>;
type Leader = { id: string; address: string } | undefined;

/**
 * A server's membership: `alone` if it has no configuration, `outside` if its
 * configuration omits it.
 */
type Standing = 'alone' | 'outside' | 'non-voter' | 'voter';

const NO_CAMPAIGN = {
  alone: 'no known peers, aborting election',
  outside: 'not part of stable configuration, aborting election',
  'non-voter':
    'heartbeat timeout reached, not part of a stable configuration or a non-voter, not triggering a leader election',
};

/** Writes Raft's messages to Consul's log. */
export class RaftReport {
  private saidWhyNot = false;

  constructor(
    private readonly log: AgentLog,
    private readonly address: string,
  ) {}

  info(message: string, fields?: Fields): void {
    this.log.line('INFO', 'agent.server.raft', message, fields);
  }

  warn(message: string, fields?: Fields): void {
    this.log.line('WARN', 'agent.server.raft', message, fields);
  }

  enterFollower(): void {
    this.saidWhyNot = false;
    this.info('entering follower state', {
      follower: `Node at ${this.address} [Follower]`,
      'leader-address': '',
      'leader-id': '',
    });
  }

  enterCandidate(term: number): void {
    const node = `Node at ${this.address} [Candidate]`;
    this.info('entering candidate state', { node, term });
  }

  enterLeader(
    term: number,
    tally: number,
    servers: readonly RaftServer[],
    self: string,
  ): void {
    this.info('election won', { term, tally });
    const leader = `Node at ${this.address} [Leader]`;
    this.info('entering leader state', { leader });
    for (const { id } of servers) {
      if (id !== self)
        this.info('added peer, starting replication', { peer: id });
    }
  }

  /**
   * Logs a heartbeat timeout. Returns whether the server starts an election.
   */
  silence(lost: Leader, standing: Standing): boolean {
    if (standing === 'voter') {
      this.warn('heartbeat timeout reached, starting election', {
        'last-leader-addr': lost?.address ?? '',
        'last-leader-id': lost?.id ?? '',
      });
      return true;
    }
    if (!this.saidWhyNot) this.warn(NO_CAMPAIGN[standing]);
    this.saidWhyNot = true;
    return false;
  }

  preVote(term: number, poll: Poll, votesNeeded: number): void {
    for (const { server, error } of poll.failures) {
      this.log.line(
        'ERROR',
        'agent.server.raft',
        'failed to make requestVote RPC',
        {
          target: describeServers([server]).slice(1, -1),
          error,
          term,
        },
      );
    }
    const refused = poll.refused + poll.failures.length;
    const counts = { term, tally: poll.granted, refused, votesNeeded };
    if (poll.granted >= votesNeeded) {
      this.info('pre-vote successful, starting election', counts);
    } else if (refused >= votesNeeded) {
      this.info(
        'pre-vote campaign failed, waiting for election timeout',
        counts,
      );
    }
  }

  refusal(request: VoteRequest, why: string, leader: Leader): void {
    const kind = request.pre ? 'pre-vote' : 'vote';
    this.warn(`rejecting ${kind} request since ${why}`, {
      from: request.address,
      ...(why === 'we have a leader' && leader
        ? { leader: leader.address, 'leader-id': leader.id }
        : {}),
    });
  }

  change(change: ConfigurationChange, servers: readonly RaftServer[]): void {
    const id = change.kind === 'add' ? change.server.id : change.id;
    const address = servers.find(server => server.id === id)?.address ?? '';
    this.info('updating configuration', {
      command: commandOf(change),
      'server-id': id,
      'server-addr': address,
      servers: describeServers(servers),
    });
    if (change.kind === 'add') {
      this.info('added peer, starting replication', { peer: id });
    } else if (change.kind === 'remove') {
      this.info('removed peer, stopping replication', { peer: id });
    }
  }

  /**
   * Logs the voters that the leader cannot reach, for up to three lease
   * periods.
   */
  silent(
    servers: ReadonlyArray<{ id: string; since: number }>,
    leaseMs: number,
  ): void {
    for (const { id, since } of servers) {
      if (since > 3 * leaseMs) continue;
      this.warn('failed to contact', {
        'server-id': id,
        time: `${since / 1000}s`,
      });
    }
  }
}

function commandOf(change: ConfigurationChange): string {
  if (change.kind === 'remove') return 'RemoveServer';
  const voter = change.kind === 'promote' || change.server.voter;
  return voter ? 'AddVoter' : 'AddNonvoter';
}
