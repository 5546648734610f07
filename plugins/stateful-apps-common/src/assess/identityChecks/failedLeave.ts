import { EventFacts } from '../../model';
import { IdentityCase } from '../checks/identity/IdentityCheck';
import { isMissed } from '../consul/checks/memberState';

/** An event of the pod before that is older than this tells of an earlier end. */
const RECENT_MS = 120_000;

/**
 * The kubelet's word that the hook of the identity's last pod, by which a
 * Consul server leaves the others, did not get to its end. Where the others
 * know that it has left, it was late enough.
 *
 * @internal
 */
export function failedLeave(item: IdentityCase): EventFacts | undefined {
  const { context, slot, view } = item;
  const { replaced } = view;
  if (!replaced || !isMissed(item)) return undefined;
  const since = Date.parse(replaced.at) - RECENT_MS;
  return context.inputs.events.find(
    ({ reason, involved, lastTimestamp }) =>
      reason === 'FailedPreStopHook' &&
      involved.name === slot.name &&
      involved.uid !== slot.pod?.uid &&
      Date.parse(lastTimestamp ?? '') > since,
  );
}
