import { asSentence, majorityOf, QuorumView } from '../../common';
import { LeaderFinding } from './leader';
import { RosterEntry } from './RosterEntry';

/** A voter count, and whether too few voters are alive for writes. */
export interface QuorumCount {
  view: QuorumView & { voters: number; aliveVoters: number; needed: number };
  lost: boolean;
}

function sentenceOf(
  { voters, aliveVoters, needed }: QuorumCount['view'],
  hasLeader: boolean,
  unknown: number,
): string {
  const alive = (count: number) =>
    `${count} of ${voters} voters ${count === 1 ? 'is' : 'are'} alive`;
  if (aliveVoters < needed) {
    return unknown > 0
      ? `Writes are failing: at most ${alive(aliveVoters + unknown)}.`
      : `Writes are failing: ${alive(aliveVoters)}.`;
  }
  if (!hasLeader) {
    return `Writes are waiting for a leader: ${alive(aliveVoters)}.`;
  }
  const spare = aliveVoters - needed;
  if (spare === 0) return 'One more server failure stops writes.';
  const failures = spare === 1 ? 'failure' : 'failures';
  return unknown > 0
    ? `Can tolerate at least ${spare} more server ${failures}.`
    : `Can tolerate ${spare} more server ${failures}.`;
}

/**
 * Counts voters. A voter of unknown status is neither alive nor dead; if the
 * result depends on it, the quorum is unknown.
 *
 * @param voters - whether each is alive; `undefined` if unknown.
 * @param hasLeader - `undefined` if unknown.
 */
export function countQuorum(
  voters: ReadonlyArray<boolean | undefined>,
  hasLeader: boolean | undefined,
): QuorumCount {
  const aliveVoters = voters.filter(Boolean).length;
  const unknown = voters.filter(alive => alive === undefined).length;
  const needed = majorityOf(voters.length);
  const view = {
    voters: voters.length,
    aliveVoters,
    needed,
    ...(unknown > 0 && { unknownVoters: unknown }),
    sentence: '',
  };
  if (aliveVoters < needed && aliveVoters + unknown >= needed) {
    const sentence = `Quorum unknown: ${unknown} of ${voters.length} voters cannot be queried.`;
    return { view: { ...view, sentence }, lost: false };
  }
  if (aliveVoters >= needed && hasLeader === undefined) {
    const sentence =
      'Quorum unknown: cannot determine whether there is a leader.';
    return { view: { ...view, sentence }, lost: false };
  }
  return {
    view: {
      ...view,
      canLose: Math.max(aliveVoters - needed, 0),
      sentence: sentenceOf(view, hasLeader === true, unknown),
    },
    lost: aliveVoters < needed,
  };
}

/** The quorum, and the counts behind it. */
export interface QuorumFinding {
  view: QuorumView;
  /** All voters, and whether each is alive; `undefined` if unknown. */
  voters: ReadonlyMap<RosterEntry, boolean | undefined>;
  /** Voters that are certainly not alive. */
  dead: RosterEntry[];
  /** Whether too few voters are alive for writes. */
  lost: boolean;
}

/**
 * Replaces "Can tolerate…" while live voters are terminating. They can vote
 * only until their grace period ends.
 */
function terminatingSentence(
  terminating: number,
  { voters, canLose }: QuorumCount['view'],
): string | undefined {
  if (terminating === 0 || !canLose) return undefined;
  const are = terminating === 1 ? 'is' : 'are';
  const effect =
    terminating > canLose
      ? 'writes may stop'
      : 'the failure tolerance may drop';
  return `${terminating} of ${voters} voters ${are} terminating, so ${effect}.`;
}

/**
 * The quorum according to the Raft configuration, as far as it is known.
 *
 * @param cutOff - live voters that do not count, because they do not follow the
 * leader.
 * @param peers - the number of servers in Raft, including non-voters; readable
 * without a token.
 * @param why - the reason if there is no Raft configuration.
 */
export function quorumView(
  roster: readonly RosterEntry[],
  alive: ReadonlyMap<RosterEntry, boolean | undefined>,
  leader: LeaderFinding,
  cutOff: ReadonlySet<RosterEntry>,
  peers: number,
  why: string,
): QuorumFinding {
  const voters = roster.filter(entry => entry.raft?.voter);
  if (voters.length === 0) {
    // Without a live watch on pods, the leader is outdated too.
    const name = roster.length > 0 ? leader.entry?.name : undefined;
    const sentences = [`Quorum unknown: ${asSentence(why)}`];
    if (roster.length > 0 && peers > 0) {
      const servers = peers === 1 ? 'server is' : 'servers are';
      const leads = name ? `${name} is the leader` : 'No leader is known';
      sentences.push(`${leads}; ${peers} ${servers} in Raft.`);
    }
    return {
      view: { ...(name && { leader: name }), sentence: sentences.join(' ') },
      voters: new Map(),
      dead: [],
      lost: false,
    };
  }
  const counts = (entry: RosterEntry): boolean | undefined =>
    alive.get(entry) && !cutOff.has(entry);
  const { view, lost } = countQuorum(
    voters.map(counts),
    // Only a server's answer can show that there is no leader.
    leader.entry || leader.named.size > 0 || leader.claimants.length > 0
      ? leader.entry !== undefined
      : undefined,
  );
  // A leader without a quorum has not yet noticed that it lost its majority.
  const leads = view.aliveVoters >= view.needed && leader.entry?.name;
  const terminating = voters.filter(
    entry => counts(entry) && entry.slot?.pod?.deletionTimestamp,
  );
  const sentence =
    terminatingSentence(terminating.length, view) ?? view.sentence;
  // A terminating voter still votes, but is no spare.
  if (view.canLose)
    view.canLose = Math.max(view.canLose - terminating.length, 0);
  return {
    view: { ...view, ...(leads && { leader: leads, sentence }) },
    voters: new Map(voters.map(entry => [entry, alive.get(entry)])),
    dead: voters.filter(entry => alive.get(entry) === false),
    lost,
  };
}
