import { EventFacts, PodFacts } from '../../model';
import { AssessContext } from '../context/AssessContext';
import { timeSince } from '../context/timeSince';

/** A large image takes its time: each pull is a step of its own. */
const PULLS = new Set(['Pulling', 'Pulled']);

/** How long a pod that does not run yet has got no further, in milliseconds, and its events since, newest last. @internal */
export function stalledReason(
  context: AssessContext,
  pod: PodFacts,
): { forMs: number; events: EventFacts[] } {
  const events = context.inputs.events.filter(
    ({ involved }) => involved.uid === pod.uid,
  );
  const since = [
    pod.startTime ?? pod.creationTimestamp,
    ...pod.containers.map(({ startedAt }) => startedAt),
    ...events.map(({ reason, lastTimestamp }) =>
      PULLS.has(reason) ? lastTimestamp : undefined,
    ),
  ].reduce<string>((latest, at = '') => (at > latest ? at : latest), '');
  return {
    forMs: timeSince(context, since) ?? 0,
    events: events.filter(({ lastTimestamp = '' }) => lastTimestamp >= since),
  };
}
