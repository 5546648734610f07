import { AppInputs, RepairPlan, RepairRequest } from '../model';
import { planQuorumRecovery } from './planRepair';
import { planOperation } from './operations/planOperation';

/**
 * How an app is repaired, or changed with the same care: the guards, and the
 * steps unless one of them does not pass.
 *
 * Pure; does not throw.
 *
 * @returns `undefined` where the request makes no sense for this app, and for a
 * restore, which `planRestore` plans from its backup.
 * @public
 */
export function planRepair(
  inputs: AppInputs,
  request: RepairRequest = { repair: 'quorum' },
): RepairPlan | undefined {
  if (request.repair === 'restore') return undefined;
  return request.repair === 'quorum'
    ? planQuorumRecovery(inputs)
    : planOperation(inputs, request);
}
