import { AppView, IdentityView, MemberView } from '../model';
import { StepProgress } from './progress/AppProgress';

/** Why a member can never be known here; `undefined` where it can. */
function neverKnown(
  view: AppView,
  member: MemberView | undefined,
): string | undefined {
  if (view.probingOff) return view.probingOff;
  // What a server hides shows once it has been asked.
  if (!member?.probedAt || isLeaderless(view)) return undefined;
  const acl = view.settings.find(({ name }) => name === 'acl');
  return acl?.value.startsWith('enabled')
    ? 'Access control hides members from those who ask without a token.'
    : undefined;
}

/** Whether its servers were asked and know no leader, which they tell without a token. */
function isLeaderless({ identities, quorum }: AppView): boolean {
  return (
    quorum?.leader === undefined &&
    identities.some(({ member }) => member?.probedAt !== undefined)
  );
}

/** In gossip; or in raft where a server hides all but that, even its node id. */
function hasJoined(member: MemberView | undefined): boolean {
  if (!member) return false;
  const { gossip, nodeId, raft } = member;
  const isHidden = gossip === 'unknown' && nodeId === undefined;
  return (
    gossip === 'alive' ||
    (isHidden && (raft === 'leader' || raft === 'follower'))
  );
}

/** The steps of a server of Consul; none for other apps. @internal */
export function memberSteps(
  view: AppView,
  identity: IdentityView,
  voters: readonly string[] | undefined,
): StepProgress[] {
  if (view.kind !== 'consul') return [];
  const { member, sentence } = identity;
  const whyWaiting = isLeaderless(view)
    ? 'Its servers know no leader yet.'
    : member?.error ?? sentence;
  const step = (
    name: 'joined' | 'voter',
    passed: boolean,
    known: boolean,
  ): StepProgress => {
    if (passed) return { step: name, state: 'passed' };
    const never = known ? undefined : neverKnown(view, member);
    return never === undefined
      ? { step: name, state: 'waiting', why: whyWaiting }
      : { step: name, state: 'unknown', why: never };
  };
  const steps = [
    step(
      'joined',
      hasJoined(member),
      member !== undefined && member.gossip !== 'unknown',
    ),
    step('voter', member?.voter === true, member?.voter !== undefined),
  ];
  if (!voters) return steps;
  // What a server does not tell of itself shows once others say that it votes.
  const byName: Omit<StepProgress, 'step'> = voters.includes(identity.name)
    ? { state: 'passed' }
    : {
        state: 'waiting',
        why: 'None of its servers has said yet that it votes.',
      };
  return steps.map(each =>
    each.state === 'unknown' ? { step: each.step, ...byName } : each,
  );
}
