import { ProbeError, ProbeErrorKind } from '../../common';
import { AssessContext, IdentitySlot } from '../context';
import { readRejection } from './tokenRejection';

const REFUSALS: ReadonlySet<ProbeErrorKind> = new Set([
  'acl',
  'forbidden',
  'tls',
  'unauthorized',
]);

/**
 * Whether a probe failed because access was denied, not because the member is
 * down.
 */
export function isAccessError({ kind }: ProbeError): boolean {
  return REFUSALS.has(kind);
}

/**
 * Whether a missing permission, token or certificate blocks the probe of a
 * replica.
 */
export function isProbeBlocked(
  context: AssessContext,
  slot: IdentitySlot,
): boolean {
  const { probes, probingOff } = context.inputs;
  if (probingOff) return true;
  const probe = slot.pod && probes.get(slot.pod.uid);
  if (!probe) return false;
  return probe.errors.some(error =>
    error.rejectedTokenSource
      ? readRejection(context, probe) !== 'no-leader'
      : isAccessError(error),
  );
}

/**
 * Whether a missing permission, token or certificate blocks the probe of any
 * replica.
 */
export function isAccessDenied(context: AssessContext): boolean {
  return context.slots.some(slot => isProbeBlocked(context, slot));
}

/** Why a replica has no probe result. */
export function notProbedReason(
  context: AssessContext,
  slot: IdentitySlot,
): string {
  if (context.inputs.probingOff) return context.inputs.probingOff;
  return slot.pod?.phase === 'Running'
    ? 'It has not been queried yet.'
    : 'The pod is not running.';
}
