import { NextStep } from '../../model';
import { nextStep } from '../checks/nextStep.part';
import { serverContainer } from '../context/serverContainer';
import { THRESHOLDS } from '../thresholds';
import { IdentityCase } from '../checks/identity/IdentityCheck';

/** What a server does first that has just started. @internal */
export function answerStep({ context, slot }: IdentityCase): NextStep {
  return nextStep(
    'Its server answers.',
    serverContainer(context, slot)?.startedAt,
    THRESHOLDS.firstAnswer,
  );
}
