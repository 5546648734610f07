import { ConflictError } from '@backstage/errors';
import {
  AppRef,
  RepairRun,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { planIdOf } from './admission';

/**
 * The repair that an approval has begun before: whoever sends it again has not
 * got the answer.
 *
 * @param before - the repair with the id that was sent.
 * @throws ConflictError where that is the repair of another approval.
 */
export function requireSameApproval(
  before: RepairRun,
  approved: { ref: AppRef; planId: string; approvedBy: string },
): RepairRun {
  const { ref, planId, approvedBy } = approved;
  if (
    stringifyAppRef(before.ref) === stringifyAppRef(ref) &&
    before.approvedBy === approvedBy &&
    planIdOf(before.plan) === planId
  ) {
    return before;
  }
  throw new ConflictError(
    `Another approval has the id ${before.id} already: send a new one. Nothing was changed.`,
  );
}
