import { AppView, IdentityView, MemberView } from '../model';

/**
 * The steps that a replica passes, in order. `volume bound` applies only with a
 * PVC, and `joined` and `voter` only to Consul.
 */
export type ProgressStep =
  'scheduled' | 'volume bound' | 'started' | 'joined' | 'voter' | 'ready';

export interface StepProgress {
  step: ProgressStep;
  /**
   * `unknown`: the step can never be observed, for example if probing is
   * disabled.
   */
  state: 'passed' | 'waiting' | 'unknown';
  /** Why the step is waiting or unknown, in one sentence. */
  why?: string;
}

export interface IdentityProgress {
  ordinal: number;
  /** Name of its pod. */
  name: string;
  /** In order; later ones may have passed while an earlier one waits. */
  steps: StepProgress[];
}

/** The startup progress of an app. */
export interface AppProgress {
  identities: IdentityProgress[];
  /** Whether every replica is ready and no step is waiting. */
  done: boolean;
}

/** Why a member's state can never be observed; `undefined` if it can. */
function neverKnown(
  view: AppView,
  member: MemberView | undefined,
): string | undefined {
  if (view.probingOff) return view.probingOff;
  // Whether ACLs hide the state is known only after the server was queried.
  if (!member?.probedAt || isLeaderless(view)) return undefined;
  const acl = view.settings.find(({ name }) => name === 'acl');
  return acl?.value.startsWith('enabled')
    ? 'ACLs hide the members from requests without a token.'
    : undefined;
}

/**
 * Whether the servers were queried and report no leader. That query needs no
 * token.
 */
function isLeaderless({ identities, quorum }: AppView): boolean {
  return (
    quorum?.leader === undefined &&
    identities.some(({ member }) => member?.probedAt !== undefined)
  );
}

/**
 * Alive in gossip, or a Raft peer if ACLs hide everything else, including the
 * node ID.
 */
function hasJoined(member: MemberView | undefined): boolean {
  if (!member) return false;
  const { gossip, nodeId, raft } = member;
  const isHidden = gossip === 'unknown' && nodeId === undefined;
  return (
    gossip === 'alive' ||
    (isHidden && (raft === 'leader' || raft === 'follower'))
  );
}

/** The steps of a server of Consul; none for other apps. */
function memberSteps(
  view: AppView,
  identity: IdentityView,
  voters: readonly string[] | undefined,
): StepProgress[] {
  if (view.kind !== 'consul') return [];
  const { member, sentence } = identity;
  const whyWaiting = isLeaderless(view)
    ? 'The servers have no leader yet.'
    : (member?.error ?? sentence);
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
  // If ACLs hide a server's own state, use the voter list from the other
  // servers.
  const byName: Omit<StepProgress, 'step'> = voters.includes(identity.name)
    ? { state: 'passed' }
    : {
        state: 'waiting',
        why: 'No server has reported it as a voter yet.',
      };
  return steps.map(each =>
    each.state === 'unknown' ? { step: each.step, ...byName } : each,
  );
}

function scheduled({ place, pod, ...identity }: IdentityView): StepProgress {
  if (place) return { step: 'scheduled', state: 'passed' };
  const why = identity.waitsFor
    ? `Waiting for ${identity.waitsFor}.`
    : (!identity.wait && pod?.message) || identity.sentence;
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
      why: `PVC ${open.name} is ${open.phase}${open.why ? `: ${open.why}` : '.'}`,
    },
  ];
}

function started({ pod, sentence, state, wait }: IdentityView): StepProgress {
  if (pod?.phase === 'Running') return { step: 'started', state: 'passed' };
  const reason = [pod?.reason, pod?.message].filter(Boolean).join(': ');
  // The replica's status has the cause from the log, which the kubelet's reason lacks.
  const why =
    reason && state === 'needs-person'
      ? `${sentence} (${pod?.reason ?? reason})`
      : (!wait && reason) || sentence;
  return { step: 'started', state: 'waiting', why };
}

function ready({ pod, sentence }: IdentityView): StepProgress {
  return pod?.ready && pod.deletionAt === undefined
    ? { step: 'ready', state: 'passed' }
    : { step: 'ready', state: 'waiting', why: sentence };
}

/**
 * The progress of each replica, and why it is waiting. Replicas that are being
 * removed are omitted.
 *
 * @param voters - names of known voters, used if the view lacks that
 * information. Omit it if the voters cannot be determined.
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
