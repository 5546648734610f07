import { ClaimFacts, EventFacts, PodFacts, StatefulSetFacts } from '../common';
import { isReady } from './identityState';

/** `checkProbeKills` reports a restart loop for up to this long after a kill. */
const RECENT_MS = 15 * 60_000;

/**
 * Whether events of type Normal can affect an app's status. Checks read them
 * only to explain a missing or unready pod, an unbound PVC or a killed
 * container.
 *
 * @param app - `events` are those of the StatefulSet and its pods; `now` is in milliseconds.
 * @internal
 */
export function needsNormalEvents(app: {
  set: StatefulSetFacts;
  pods: readonly PodFacts[];
  claims: readonly ClaimFacts[];
  events: readonly EventFacts[];
  now: number;
}): boolean {
  const { set, pods, claims, events, now } = app;
  const isRecent = (at: string | undefined): boolean =>
    at !== undefined && now - Date.parse(at) < RECENT_MS;
  const isTroubled = (pod: PodFacts): boolean =>
    !isReady(pod) ||
    pod.containers.some(it => isRecent(it.lastTermination?.finishedAt));
  return (
    pods.length < set.replicas ||
    pods.some(isTroubled) ||
    claims.some(({ phase }) => phase !== 'Bound') ||
    // Only a later `SuccessfulCreate` shows that a `FailedCreate` is over.
    events.some(
      ({ type, reason, lastTimestamp }) =>
        reason === 'FailedCreate' ||
        (type === 'Warning' && isRecent(lastTimestamp)),
    )
  );
}
