import {
  AppVerdict,
  FailureMode,
  isWorse,
  listNames,
  shellCommand,
} from '../../../common';
import { MembersFinding } from '../../members/assessMembers';
import { reportFacts } from '../../members/evidence';
import { problemsWith } from '../../members/memberData';
import { nextStep, operatorStep } from '../../nextStep';
import { AppCase, AppCheck } from '../AppCheck';
import { WITHOUT_LEADER } from './identityChecks';

type Finding = Omit<AppVerdict, 'evidence'>;

/** Builds a check that applies only to apps with a member health provider. */
function memberCheck(
  modes: FailureMode[],
  find: (item: AppCase, members: MembersFinding) => Finding | undefined,
): AppCheck {
  return {
    modes,
    check(item) {
      const { members } = item;
      const finding = members && find(item, members);
      return finding && { ...finding, evidence: reportFacts(members.states) };
    },
  };
}

const FIRST_START: ReadonlySet<FailureMode> = new Set<FailureMode>([
  'Forming',
  'Electing',
  'StillLoading',
]);

/** A new cluster has no quorum yet, which is not an outage. */
function isForming({ identities }: AppCase): boolean {
  const modes = identities.map(({ verdict }) => verdict.mode);
  return modes.includes('Forming') && modes.every(it => FIRST_START.has(it));
}

function quorumAway(
  { context: { set }, identities }: AppCase,
  { quorum, states, membership }: MembersFinding,
): Finding {
  const { voters = 0, outside = 0 } = membership ?? {};
  const down = identities.filter((_, index) => states[index].isDown);
  const found = { reason: 'QuorumAway', sentence: quorum.sentence } as const;
  if (voters - outside < (quorum.needed ?? 0)) {
    const replicas = set.replicas + outside;
    return {
      ...found,
      state: 'needs-person',
      sentence: `${quorum.sentence} The StatefulSet has too few replicas for a majority.`,
      next: operatorStep(
        `If the missing members were replicas, scale back up to ${replicas}. Scaling does not change the membership.`,
        shellCommand`kubectl -n ${set.namespace} scale statefulset ${set.name} --replicas=${replicas}`,
        { repair: 'scale', replicas },
      ),
    };
  }
  const stuck = down.find(({ verdict }) => isWorse(verdict.state, 'healing'));
  if (!stuck) {
    const names = listNames(down.map(({ view }) => view.name));
    return {
      ...found,
      state: 'healing',
      sentence: `${quorum.sentence} Down: ${names}.`,
      next: nextStep(
        'Writes resume once a majority of the voters is back with its data.',
      ),
    };
  }
  const { view, verdict } = stuck;
  return {
    ...found,
    state: 'needs-person',
    sentence: `${quorum.sentence} ${view.name}: ${verdict.sentence}`,
    next: verdict.next ?? operatorStep(`Bring ${view.name} back.`),
  };
}

/** The cluster has no leader, or several. */
export const checkMemberQuorum: AppCheck = memberCheck(
  ['TwoLeaders', 'QuorumAway', 'NoLeader'],
  (item, members) => {
    const { quorum, leaders, membership, isLost } = members;
    // Around an election, two members of one cluster may both report to lead.
    const areApart = leaders.some(it => membership?.strangers.includes(it));
    if (leaders.length > 1 && areApart) {
      const names = listNames(leaders.map(({ slot }) => slot.name));
      return {
        state: 'needs-person',
        reason: 'TwoLeaders',
        sentence: `${names} each report to be the leader, so the replicas form separate clusters.`,
        next: operatorStep(
          'Compare their member lists, and back up each cluster before you change anything.',
        ),
      };
    }
    if (isForming(item)) return undefined;
    if (isLost) return quorumAway(item, members);
    const isStuck =
      leaders.length === 0 &&
      quorum.canLose !== undefined &&
      item.identities.some(
        ({ verdict }) =>
          verdict.reason === WITHOUT_LEADER && verdict.state === 'needs-person',
      );
    if (!isStuck) return undefined;
    // A member's own explanation outranks a count that assumes the membership.
    const [cause] = problemsWith(members, 'writes-fail');
    return {
      state: 'needs-person',
      reason: 'NoLeader',
      sentence: `The members do not elect a leader. ${cause?.message ?? quorum.sentence}`,
      next: operatorStep(
        cause?.fix ??
          "Check the members' logs, and that they can reach each other.",
      ),
    };
  },
);

/** The cluster lists a voter that no replica can be. */
export const checkOutsideMembers: AppCheck = memberCheck(
  ['GhostPeer'],
  (_, { membership, provider, quorum }) => {
    if (!membership?.outside || !quorum.leader) return undefined;
    const { silent, outside } = membership;
    // While a replica is silent too, it is unknown which ID is its own.
    if (silent.length > outside) return undefined;
    const ids = silent.filter(it => it.connected === false).map(it => it.id);
    if (ids.length === 0) return undefined;
    const command = provider.removeCommand?.replace('<id>', ids[0]);
    return {
      state: 'needs-person',
      reason: 'GhostPeer',
      sentence: `The cluster lists ${
        ids.length === 1 ? 'a member' : `${ids.length} members`
      } without a replica or a connection: ${listNames(ids)}. ${quorum.sentence}`,
      next: operatorStep(
        `Start each such member, for example by scaling up. Remove it only if it is permanently gone${command ? `: ${command}` : ''}.`,
      ),
    };
  },
);

/** Comes after the replicas' own unknown states, which name the cause. */
export const checkMemberQuorumKnown: AppCheck = memberCheck(
  ['QuorumUnknown'],
  (item, { quorum, membership }) => {
    const found = {
      state: 'unknown',
      reason: 'QuorumUnknown',
      next: operatorStep(
        "If this lasts, check the member list with the app's own tools.",
      ),
    } as const;
    if (isForming(item)) return undefined;
    if (quorum.canLose === undefined) {
      return { ...found, sentence: quorum.sentence };
    }
    const { outside = 0, silent = [] } = membership ?? {};
    if (outside === 0 || silent.length > outside) return undefined;
    const ids = listNames(silent.map(({ id }) => id));
    return {
      ...found,
      sentence: `Members outside this StatefulSet are not queried: ${ids}. ${quorum.sentence}`,
    };
  },
);

/** The first warning in full, and the other members that have one. */
export function describeWarnings(members: MembersFinding): string[] {
  const unchecked = problemsWith(members, 'unchecked')
    .slice(0, 1)
    .flatMap(({ message, fix }) => [message, fix ?? []].flat());
  const warned = members.states.flatMap(({ slot, view }) => {
    const problem = view.problems?.find(it => it.effect !== 'unchecked');
    return problem ? [{ name: slot.name, ...problem }] : [];
  });
  if (warned.length === 0) return unchecked;
  const [{ name, message, fix }, ...others] = warned;
  return [
    ...unchecked,
    `Warning for ${name}: ${message}`,
    ...(fix ? [fix] : []),
    ...(others.length > 0
      ? [`Also with warnings: ${listNames(others.map(it => it.name))}.`]
      : []),
  ];
}
