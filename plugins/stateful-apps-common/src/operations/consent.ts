import {
  LossStatement,
  REPAIR_RISKS,
  RepairPlan,
  RepairRequest,
  RepairRisk,
} from '../model';
import { operationOf } from './definitions/OPERATIONS';

/**
 * What a person types to approve a plan: the app's name and a reason, only a
 * reason, or nothing. The API always takes both.
 */
export function typedConsent(
  request: RepairRequest,
  { loss, risks, notes, wait }: RepairPlan,
): 'name' | 'reason' | 'none' {
  // The risks of a waiting plan are not known yet.
  if (loss || risks?.length || wait) return 'name';
  const { consent = 'by-notes' } = operationOf(request);
  if (consent !== 'by-notes') return consent;
  // Notes state outages, failovers and cleared files.
  return notes?.length ? 'name' : 'reason';
}

/** The risks that stop an approval with these codes. */
export function unacceptedRisks(
  risks: readonly RepairRisk[],
  accepted: readonly string[] = [],
): RepairRisk[] {
  return risks.filter(it => it.isRequired && !accepted.includes(it.code));
}

/** The loss that a plan states, or else its first risk of one. */
export function lossAtStake({
  loss,
  risks = [],
}: Pick<RepairPlan, 'loss' | 'risks'>): LossStatement | RepairRisk | undefined {
  return loss ?? risks.find(it => REPAIR_RISKS[it.code].isLoss);
}
