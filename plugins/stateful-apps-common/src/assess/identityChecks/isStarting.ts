import { serverContainer } from '../context/serverContainer';
import { timeSince } from '../context/timeSince';
import { THRESHOLDS } from '../thresholds';
import { hasAnswered } from './hasAnswered';
import { IdentityCase } from '../checks/identity/IdentityCheck';

/** Whether its server has run for so short a time that silence means nothing yet. @internal */
export function isStarting(item: IdentityCase): boolean {
  const { context, slot } = item;
  if (context.inputs.probingOff || hasAnswered(item)) return false;
  const age = timeSince(context, serverContainer(context, slot)?.startedAt);
  return age !== undefined && age < THRESHOLDS.firstAnswer;
}
