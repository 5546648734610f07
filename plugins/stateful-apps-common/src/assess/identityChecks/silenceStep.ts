import { FailureMode, NextStep } from '../../model';
import { shellCommand } from '../../lib/shell';
import { accessStep } from '../checks/accessStep';
import { nextStep } from '../checks/nextStep.part';
import { operatorStep } from '../checks/personStep';
import { unreachableStep } from '../checks/nextStep';
import { THRESHOLDS } from '../thresholds';
import { IdentityCase } from '../checks/identity/IdentityCheck';

/**
 * What is expected of a member that says nothing.
 *
 * @param mode - what its silence makes of the app.
 * @param since - when it began, as far as it was seen.
 * @returns `undefined` for one that has yet to be asked.
 * @internal
 */
export function silenceStep(
  { context, slot }: IdentityCase,
  mode: FailureMode,
  since: string,
): NextStep | undefined {
  const { namespace, app } = context.set;
  switch (mode) {
    case 'AccessPrevented':
      return accessStep();
    case 'Changing':
      return nextStep(
        app.kind === 'consul'
          ? 'It is asked each second; the other servers notice within ten seconds if it is gone.'
          : 'It is asked each second.',
        since,
        THRESHOLDS.silence,
      );
    case 'MemberUnknown':
      return (
        unreachableStep(context, slot) ??
        operatorStep(
          'Look at its log.',
          shellCommand`kubectl -n ${namespace} logs ${slot.name}`,
        )
      );
    default:
      return undefined;
  }
}
