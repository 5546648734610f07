import { IdentityCase } from '../checks/identity/IdentityCheck';

/** What is said only of a server that had answered, so that what befalls it has nothing to do with its start. */
const ANSWERED: ReadonlySet<string> = new Set([
  'Healthy',
  'MemberFailed',
  'MemberUnknown',
  'PageUnknown',
]);

/** Whether its server was there when it was last looked at. @internal */
export function hasAnswered({ context, slot, view }: IdentityCase): boolean {
  // What was said last was said of the pod that this one has just replaced.
  if (view.replaced?.at === context.inputs.now) return false;
  const last = context.inputs.previous?.identities.find(
    ({ ordinal }) => ordinal === slot.ordinal,
  );
  return last !== undefined && ANSWERED.has(last.reason);
}
