import { AppInputs, describeClaims, RepairRun } from '../../common';
import { createContext } from '../../status/createContext';
import { findLosses } from '../../status/losses/findLosses';
import { isRecovery } from '../steps/progress';

/**
 * Describes data that was lost during a maintenance operation, although its plan
 * kept a copy. An empty app is ready too, so no step notices that. A quorum
 * repair verifies its data itself.
 */
export function findUnstatedLoss(
  { request, plan, approvedAt }: RepairRun,
  inputs: AppInputs,
): string | undefined {
  if (isRecovery({ request, plan }) || (plan.loss && !plan.loss.hasOtherCopy))
    return undefined;
  // Scaling up from 0 only reveals an earlier loss.
  if (plan.nextOrdinal === inputs.statefulSet.startOrdinal) return undefined;
  const isSince = (at = '') => Date.parse(at) > Date.parse(approvedAt);
  const context = createContext(inputs);
  if (context.set.app.kind === 'consul') {
    return isSince(inputs.raft?.lost?.at)
      ? "All steps have run, but the servers that had the data were lost meanwhile. Restore a backup, or this operation's saved snapshot if it has one."
      : undefined;
  }
  const emptied = findLosses(context).filter(
    ({ isGone, question, at, ordinal }) =>
      !isGone &&
      !question &&
      isSince(at) &&
      ordinal < (plan.nextOrdinal ?? Infinity),
  );
  return emptied.length > 0
    ? `All steps have run, but ${describeClaims(
        emptied.map(it => it.name),
        'was replaced by an empty one',
        'were replaced by empty ones',
      )} meanwhile. See the recommendation VolumeLost.`
    : undefined;
}
