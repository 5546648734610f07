import { QuorumView } from '../../model';
import { asSentence } from '../../raw/asSentence';
import { countQuorum } from './quorum';
import { LeaderFinding } from './leader';
import { RosterEntry } from './RosterEntry';

/** The quorum, and the counts behind it. @internal */
export interface QuorumFinding {
  view: QuorumView;
  /** All voters, and whether each is alive; `undefined` where nobody can tell. */
  voters: ReadonlyMap<RosterEntry, boolean | undefined>;
  /** Voters that are certainly not alive. */
  dead: RosterEntry[];
  /** Whether more voters are gone than writes allow. */
  lost: boolean;
}

/**
 * The quorum by the raft configuration, as far as it is known.
 *
 * @param cutOff - voters that are alive, and do not count as they do not follow the leader.
 * @param peers - number of servers in raft, voters or not; told without a token.
 * @param why - why there is no raft configuration, where there is none.
 * @internal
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
    // Where there are no pods of now, the leader is of before, too.
    const name = roster.length > 0 ? leader.entry?.name : undefined;
    const sentences = [`Quorum unknown: ${asSentence(why)}`];
    if (roster.length > 0 && peers > 0) {
      const servers = peers === 1 ? 'server is' : 'servers are';
      const leads = name ? `${name} leads` : 'No leader is known';
      sentences.push(`${leads}; ${peers} ${servers} in raft.`);
    }
    return {
      view: { ...(name && { leader: name }), sentence: sentences.join(' ') },
      voters: new Map(),
      dead: [],
      lost: false,
    };
  }
  const { view, lost } = countQuorum(
    voters.map(entry => alive.get(entry) && !cutOff.has(entry)),
    leader.entry !== undefined,
  );
  // A leader without a quorum has not noticed yet that it leads nobody.
  const leads = view.aliveVoters >= view.needed && leader.entry?.name;
  return {
    view: { ...view, ...(leads && { leader: leads }) },
    voters: new Map(voters.map(entry => [entry, alive.get(entry)])),
    dead: voters.filter(entry => alive.get(entry) === false),
    lost,
  };
}
