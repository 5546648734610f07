import { AppView, IdentityView, MemberView } from '../model';

/**
 * What an identity passes on its way, in this order. Identities without a
 * claim pass no `volume bound`, and only members of Consul `joined` and `voter`.
 *
 * @public
 */
export type ProgressStep =
  | 'scheduled'
  | 'volume bound'
  | 'started'
  | 'joined'
  | 'voter'
  | 'ready';

/** @public */
export interface StepProgress {
  step: ProgressStep;
  /** `unknown`: it can never be known here, for example where members are not asked. */
  state: 'passed' | 'waiting' | 'unknown';
  /** Why it waits or is not known, in one sentence. */
  why?: string;
}

/** @public */
export interface IdentityProgress {
  ordinal: number;
  /** Name of its pod. */
  name: string;
  /** In order; later ones may have passed while an earlier one waits. */
  steps: StepProgress[];
}

/** How far an app has come. @public */
export interface AppProgress {
  identities: IdentityProgress[];
  /** Every identity is ready and waits for nothing. */
  done: boolean;
}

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
function memberSteps(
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

function scheduled({ place, pod, ...identity }: IdentityView): StepProgress {
  if (place) return { step: 'scheduled', state: 'passed' };
  const why = identity.waitsFor
    ? `It waits for ${identity.waitsFor}.`
    : pod?.message ?? identity.sentence;
  return { step: 'scheduled', state: 'waiting', why };
}

function volumeBound({ volumes }: IdentityView): StepProgress[] {
  const claims = volumes.flatMap(({ claim }) => claim ?? []);
  if (claims.length === 0) return [];
  const open = claims.find(({ phase }) => phase !== 'Bound');
  if (!open) return [{ step: 'volume bound', state: 'passed' }];
  return [
    {
      step: 'volume bound',
      state: open.phase === 'Unknown' ? 'unknown' : 'waiting',
      why: `Claim ${open.name} is ${open.phase}${
        open.why ? `: ${open.why}` : '.'
      }`,
    },
  ];
}

function started({ pod, sentence }: IdentityView): StepProgress {
  if (pod?.phase === 'Running') return { step: 'started', state: 'passed' };
  const reason = [pod?.reason, pod?.message].filter(Boolean).join(': ');
  return { step: 'started', state: 'waiting', why: reason || sentence };
}

function ready({ pod, sentence }: IdentityView): StepProgress {
  return pod?.ready && pod.deletionAt === undefined
    ? { step: 'ready', state: 'passed' }
    : { step: 'ready', state: 'waiting', why: sentence };
}

/**
 * How far each identity of an app has come, and why it waits. Identities that
 * are to be removed are not among them.
 *
 * @param voters - names of the servers that are known to vote, for those of
 * which the view cannot tell it; left out where it cannot be known at all.
 *
 * @public
 */
export function describeProgress(
  view: AppView,
  voters?: readonly string[],
): AppProgress {
  const identities = view.identities
    .filter(({ role }) => role === 'replica')
    .map(identity => ({
      ordinal: identity.ordinal,
      name: identity.name,
      steps: [
        scheduled(identity),
        ...volumeBound(identity),
        started(identity),
        ...memberSteps(view, identity, voters),
        ready(identity),
      ],
    }));
  return {
    identities,
    done:
      identities.length >= view.set.replicas &&
      identities.every(({ steps }) =>
        steps.every(({ state }) => state !== 'waiting'),
      ),
  };
}
