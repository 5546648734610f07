import {
  LossStatement,
  RepairApproval,
  RepairPlan,
  RepairRequest,
  RepairRisk,
} from '../../model';
import { REPAIR_RISKS } from '../../model/repairRisk';

/**
 * What a person types to approve a plan: the app's name and a reason, only a
 * reason, or nothing. The API always takes both.
 */
export function typedConsent(
  { repair }: RepairRequest,
  { loss, risks, notes, wait }: RepairPlan,
): 'name' | 'reason' | 'none' {
  // The risks of a waiting plan are not known yet.
  if (loss || risks?.length || wait) return 'name';
  // These change no pod and no data.
  if (repair === 'snapshot-volumes' || repair === 'set-schedule') return 'none';
  // Its notes concern only the new pod.
  if (repair === 'copy-snapshot') return 'reason';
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

/**
 * Checks that an approval names the app and accepts every loss and risk in the plan.
 *
 * @param name - The name of the StatefulSet.
 * @returns why the approval is insufficient, or `undefined` if it is complete.
 */
export function whyNoConsent(
  name: string,
  { loss, risks = [] }: Pick<RepairPlan, 'loss' | 'risks'>,
  approval: Pick<
    RepairApproval,
    | 'name'
    | 'acceptsLoss'
    | 'acceptsStaleSurvivor'
    | 'acceptsForeignBackup'
    | 'acceptsRisks'
  >,
): string | undefined {
  if (approval.name !== name) {
    return `The name does not match the StatefulSet. Type ${name}.`;
  }
  if (lossAtStake({ loss, risks }) && !approval.acceptsLoss) {
    return 'Accept the data loss that the plan describes, with `acceptsLoss`.';
  }
  if (loss?.isForeignBackup && !approval.acceptsForeignBackup) {
    return 'The backup belongs to another app or owner. Confirm that with `acceptsForeignBackup`.';
  }
  const open = unacceptedRisks(risks, approval.acceptsRisks);
  if (open.length > 0) {
    return `Accept the plan's risks by listing their codes in \`acceptsRisks\`: ${unacceptedRisks(
      risks,
    )
      .map(it => it.code)
      .join(', ')}. ${open.map(it => it.sentence).join(' ')}`;
  }
  if (!loss?.isSurvivorStale || approval.acceptsStaleSurvivor) return undefined;
  const why = loss.highest
    ? 'A later leader wrote entries that no surviving server has.'
    : 'The surviving server may lack any number of writes.';
  return `${why} Accept that loss too, with \`acceptsStaleSurvivor\`.`;
}
