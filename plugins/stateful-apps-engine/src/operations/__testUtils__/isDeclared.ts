import { AppInputs, RepairStep } from '../../common';
import { createContext } from '../../status/createContext';
import { declaredWrites } from '../steps/STEPS';
import { NEW_VOLUME } from '../steps/writes/PlannedWrite';

/** Whether one of the steps declares a write. An eviction counts as a deletion. @public */
export function isDeclared(
  inputs: AppInputs,
  steps: readonly RepairStep[],
  sent: { verb: string; resource: string; name: string },
): boolean {
  return declaredWrites(createContext(inputs), steps).some(
    ({ request: { verb, resource, name } }) =>
      (verb === 'evict' ? 'delete' : verb) === sent.verb &&
      resource === sent.resource &&
      [sent.name, NEW_VOLUME].includes(name),
  );
}
