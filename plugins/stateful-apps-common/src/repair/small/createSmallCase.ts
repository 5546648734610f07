import { findSource } from '../../advise/source/findSource';
import { planRollout } from '../../assess/identities/planRollout';
import { createForecastCase } from '../../forecast/createCase';
import { AppInputs } from '../../model';
import { gatherRepairFacts } from '../facts/gatherRepairFacts';
import { OperationCase } from './SmallCase';

/** @internal */
export function createOperationCase(inputs: AppInputs): OperationCase {
  const subject = createForecastCase(inputs);
  const source = findSource(inputs.statefulSet)?.source;
  return {
    ...subject,
    rollout: planRollout(subject.context),
    ...(source && { source }),
    servers: [...(gatherRepairFacts(inputs)?.survivors ?? [])].sort(
      (a, b) => a.ordinal - b.ordinal,
    ),
  };
}
