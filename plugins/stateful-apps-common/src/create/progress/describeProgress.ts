import { AppView, IdentityView } from '../../model';
import { AppProgress, StepProgress } from './AppProgress';
import { memberSteps } from './';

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
