import { AppInputs, RepairRequest } from '../../common';
import { createContext } from '../../status/createContext';
import { revisionsOf } from '../judge/prechecks/startBlockers';
import { roundsOf } from '../judge/Round';
import { NEW_REVISION } from '../steps/effects';
import { planRepair } from './planRepair';

/**
 * The revision for which a plan needs `AppInputs.podStart`.
 *
 * @returns `undefined` if the plan starts no pod, or is refused anyway.
 *
 * @internal
 */
export function revisionToStart(
  inputs: AppInputs,
  request: RepairRequest,
): string | undefined {
  const { refusedBy, steps = [] } = planRepair(inputs, request) ?? {};
  // The check may show that what an event reported missing is back.
  if (refusedBy === 'CanStart') return inputs.statefulSet.status.updateRevision;
  // An upgrade changes only the image, so its pods need what the present ones need.
  if ('image' in request && !refusedBy)
    return inputs.statefulSet.status.updateRevision;
  const context = createContext(inputs);
  const actions = steps.map(({ action }) => action);
  return roundsOf(context, actions)
    .flatMap(round => revisionsOf(context, round))
    .find(revision => revision !== NEW_REVISION);
}
