import {
  lossAtStake,
  RepairApproval,
  RepairPlan,
  unacceptedRisks,
} from '../../common';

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
