import {
  DetectedProvider,
  ListedMember,
  listNames,
  QuorumView,
} from '../../common';
import { countQuorum, QuorumCount } from '../consul/quorum';
import { AssessContext } from '../context';
import { limitTolerance } from './memberData';
import { MemberState, memberStates } from './memberStates';

/** Who belongs to the cluster. */
export interface Membership {
  /** The number of voters. A member that does not respond counts as one. */
  voters: number;
  /** The voters that have reported their role. */
  responding: MemberState[];
  /** Replicas that have reported a role, but are not in the member list. */
  strangers: MemberState[];
  /** Replicas that have reported a role but no ID, so it is unknown whether they vote. */
  unidentified: number;
  /** Listed voters whose ID no replica has reported. */
  silent: ListedMember[];
  /** How many of `silent` cannot be replicas of this StatefulSet. */
  outside: number;
  /** Whether no member lists the membership, so each replica counts as one member. */
  isAssumed: boolean;
}

/** The assessment of an app that has a member health provider. */
export interface MembersFinding {
  provider: DetectedProvider;
  states: MemberState[];
  /** The members that report to be the leader. */
  leaders: MemberState[];
  /** Absent if unknown. */
  membership?: Membership;
  quorum: QuorumView;
  /** Whether it is proven that too few voters are up for writes. */
  isLost: boolean;
}

function hasVote({ report }: MemberState): boolean {
  return report !== undefined && report.role !== 'learner';
}

/** The leader's list is current. Without a leader, the longest log has the newest list. */
function bestList(states: readonly MemberState[]): ListedMember[] | undefined {
  return states
    .flatMap(({ report }) => (report?.membersComplete ? [report] : []))
    .sort(
      (a, b) =>
        Number(b.role === 'leader') - Number(a.role === 'leader') ||
        (b.committed ?? 0) - (a.committed ?? 0),
    )[0]?.members;
}

function listedMembership(
  states: readonly MemberState[],
  list: readonly ListedMember[],
): Membership {
  const entryOf = ({ report }: MemberState) =>
    list.find(({ id }) => id === report?.id);
  const identified = states.filter(
    it => hasVote(it) && entryOf(it) && entryOf(it)?.voter !== false,
  );
  const unclaimed = list.filter(
    entry => !states.some(it => entryOf(it) === entry),
  );
  const silent = unclaimed.filter(({ voter }) => voter !== false);
  const withoutId = states.filter(
    ({ report }) => !report?.id && report?.role !== 'learner',
  );
  // Electing members without an ID are voters, if the list leaves them no other place.
  const areVoters =
    silent.length === unclaimed.length && withoutId.length <= silent.length;
  const electing = withoutId.filter(
    ({ report }) => areVoters && report?.role === 'electing',
  );
  return {
    voters: identified.length + silent.length,
    responding: [...identified, ...electing],
    strangers: states.filter(it => it.report?.id && !entryOf(it)),
    unidentified: withoutId.filter(hasVote).length - electing.length,
    silent,
    outside: Math.max(silent.length - withoutId.length, 0),
    isAssumed: false,
  };
}

/** The membership, or why it is unknown. */
function membershipOf(states: readonly MemberState[]): Membership | string {
  const ids = states.flatMap(({ report }) => report?.id ?? []);
  if (new Set(ids).size < ids.length) {
    return 'several replicas report the same member ID';
  }
  const list = bestList(states);
  if (list) return listedMembership(states, list);
  const responding = states.filter(hasVote);
  const assumed: Membership = {
    voters: responding.length + states.filter(it => !it.report).length,
    responding,
    strangers: [],
    unidentified: 0,
    silent: [],
    outside: 0,
    isAssumed: true,
  };
  const peers = states.flatMap(({ report }) => report?.members ?? []);
  const others = [...new Set(peers.map(it => it.id))].filter(
    id => !ids.includes(id),
  );
  const connected = others.flatMap(
    id => peers.find(it => it.id === id && it.connected) ?? [],
  );
  // An outage is certain if a majority is missing even with every connected peer as a voter.
  const atBest = {
    ...assumed,
    voters: assumed.voters + connected.length,
    silent: connected,
    outside: connected.length,
  };
  return others.length <= states.length - ids.length ||
    countMembers(states, undefined, atBest).isLost
    ? assumed
    : 'the members know more peers than there are replicas, and do not report which of them were removed';
}

type Count = Pick<MembersFinding, 'quorum' | 'isLost'>;

function unknown(why: string, leader?: MemberState): Count {
  return {
    quorum: {
      ...(leader && { leader: leader.slot.name }),
      sentence: `Quorum unknown: ${why}.`,
    },
    isLost: false,
  };
}

/** @param open - voters of which it is unknown whether they are up. */
export function countVoters(
  voters: number,
  up: number,
  open: number,
  hasLeader: boolean,
): QuorumCount {
  return countQuorum(
    Array.from({ length: voters }, (_, index) => {
      if (index < up) return true;
      return index < up + open ? undefined : false;
    }),
    hasLeader,
  );
}

function countMembers(
  states: readonly MemberState[],
  leader: MemberState | undefined,
  { voters, responding, unidentified, silent, outside }: Membership,
): Count {
  const connected = silent.filter(it => it.connected).length;
  const open =
    states.filter(({ report, isDown }) => !report && !isDown).length +
    unidentified +
    Math.min(connected, outside);
  if (leader) {
    const up = responding.filter(it => it.isAvailable).length;
    const { view } = countVoters(voters, up, open, true);
    // A leader needs a majority, so some voter is up that does not show it.
    return up < view.needed
      ? unknown(
          `only ${up} of ${voters} voters are known to be healthy`,
          leader,
        )
      : { quorum: { ...view, leader: leader.slot.name }, isLost: false };
  }
  const reports = states.flatMap(({ report }) => report ?? []);
  if (reports.some(({ hasLeader }) => hasLeader !== false)) {
    return unknown('the leader does not respond');
  }
  if (reports.length === 0 && open > 0) return unknown('no member responds');
  const { view, lost } = countVoters(voters, responding.length, open, false);
  return { quorum: view, isLost: lost };
}

function quorumOf(
  { inputs }: AssessContext,
  { provider, states, leaders }: Omit<MembersFinding, keyof Count>,
  membership: Membership | string,
): Count {
  if (states.length === 0) return unknown('there are no members');
  const isBlocked =
    provider.error ?? provider.accessProblem ?? inputs.probingOff;
  if (isBlocked) return unknown('the members cannot be queried');
  if (leaders.length > 1) {
    const names = listNames(leaders.map(({ slot }) => slot.name));
    return unknown(`${names} each report to be the leader`);
  }
  if (typeof membership === 'string') return unknown(membership, leaders[0]);
  const { quorum, isLost } = countMembers(states, leaders[0], membership);
  const isGuess = membership.isAssumed && quorum.voters !== undefined;
  const assumption = isGuess ? ' This assumes one member per replica.' : '';
  const limited = leaders[0]
    ? limitTolerance(quorum, { states }, it => it.isAvailable)
    : quorum;
  return {
    quorum: { ...limited, sentence: limited.sentence + assumption },
    isLost,
  };
}

/**
 * Derives the roles and the quorum from the members' reports.
 *
 * @returns `undefined` if the app has no member health provider.
 */
export function assessMembers(
  context: AssessContext,
): MembersFinding | undefined {
  const { provider } = context.set.app;
  if (!provider) return undefined;
  const states = memberStates(context, provider);
  const leaders = states.filter(({ report }) => report?.role === 'leader');
  const membership = membershipOf(states);
  const found = {
    provider,
    states,
    leaders,
    ...(typeof membership !== 'string' && { membership }),
  };
  return { ...found, ...quorumOf(context, found, membership) };
}
