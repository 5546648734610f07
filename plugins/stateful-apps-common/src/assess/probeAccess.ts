import { ProbeError, ProbeErrorKind } from '../model';
import { AssessContext, IdentitySlot } from './context';

const REFUSALS: ReadonlySet<ProbeErrorKind> = new Set([
  'acl',
  'forbidden',
  'tls',
  'unauthorized',
]);

/** Whether somebody keeps us from asking, rather than the member from answering. @internal */
export function isAccessError({ kind }: ProbeError): boolean {
  return REFUSALS.has(kind);
}

/** Whether a right, a token or a certificate is missing to ask the member of an identity. @internal */
export function isProbeBlocked(
  { inputs: { probes, probingOff } }: AssessContext,
  slot: IdentitySlot,
): boolean {
  if (probingOff) return true;
  const probe = slot.pod && probes.get(slot.pod.uid);
  return probe?.errors.some(isAccessError) ?? false;
}

/** Whether a right, a token or a certificate is missing to ask one of the members. @internal */
export function isAccessDenied(context: AssessContext): boolean {
  return context.slots.some(slot => isProbeBlocked(context, slot));
}

/** Why there is no answer of an identity's member. @internal */
export function notProbedReason(
  context: AssessContext,
  slot: IdentitySlot,
): string {
  if (context.inputs.probingOff) return context.inputs.probingOff;
  return slot.pod?.phase === 'Running'
    ? 'It has not been queried yet.'
    : 'The pod is not running.';
}
