import { FailureMode } from '../../model';
import { isProbeBlocked } from '../context/isPrevented';
import { timeSince } from '../context/timeSince';
import { THRESHOLDS } from '../thresholds';
import { IdentityCase } from '../checks/identity/IdentityCheck';

/**
 * What the silence of a member makes of the app. One that has just begun is a
 * change; what it comes to shows soon.
 *
 * @param since - when it began, as far as it was seen.
 * @internal
 */
export function silenceMode(item: IdentityCase, since: string): FailureMode {
  const { context, slot } = item;
  const { probes, previous } = context.inputs;
  if (isProbeBlocked(context, slot)) return 'AccessPrevented';
  if (!slot.pod || !probes.has(slot.pod.uid)) return 'StillLoading';
  const hasJustBegun =
    previous !== undefined &&
    (timeSince(context, since) ?? 0) < THRESHOLDS.silence;
  return hasJustBegun ? 'Changing' : 'MemberUnknown';
}
