import { AssessContext } from './AssessContext';
import { isProbeBlocked } from './isPrevented';

/** Whether a right, a token or a certificate is missing to ask one of the members. @internal */
export function isAccessDenied(context: AssessContext): boolean {
  return context.slots.some(slot => isProbeBlocked(context, slot));
}
