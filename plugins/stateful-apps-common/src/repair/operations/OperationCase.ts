import { findSource } from '../../advise/source';
import { planRollout } from '../../assess/rollout';
import { createForecastCase } from '../../forecast/ForecastCase';
import { AppInputs } from '../../model';
import { gatherRepairFacts } from '../consul/facts/gatherRepairFacts';
import { OperationCase } from '../small/SmallCase';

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
