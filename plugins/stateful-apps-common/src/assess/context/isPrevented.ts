import { AssessContext } from './AssessContext';
import { IdentitySlot } from './IdentitySlot';
import { isAccessError } from '../probeAccess';

/** Whether a right, a token or a certificate is missing to ask the member of an identity. @internal */
export function isProbeBlocked(
  { inputs: { probes, probingOff } }: AssessContext,
  slot: IdentitySlot,
): boolean {
  if (probingOff) return true;
  const probe = slot.pod && probes.get(slot.pod.uid);
  return probe?.errors.some(isAccessError) ?? false;
}
