import { RepairApproval, RepairPlan } from '../model';

/**
 * Checks that an approval names the app and accepts every loss in the plan.
 *
 * @param name - The name of the StatefulSet.
 * @returns why the approval is insufficient, or `undefined` if it is complete.
 *
 * @public
 */
export function whyNoConsent(
  name: string,
  { loss }: Pick<RepairPlan, 'loss'>,
  approval: Pick<
    RepairApproval,
    'name' | 'acceptsLoss' | 'acceptsStaleSurvivor' | 'acceptsForeignBackup'
  >,
): string | undefined {
  if (approval.name !== name) {
    return `The name does not match the StatefulSet. Type ${name}.`;
  }
  if (!approval.acceptsLoss) {
    return 'Accept the data loss that the plan describes, with `acceptsLoss`.';
  }
  if (loss?.isForeignBackup && !approval.acceptsForeignBackup) {
    return 'The backup belongs to another app or owner. Confirm that with `acceptsForeignBackup`.';
  }
  return loss?.isSurvivorStale && !approval.acceptsStaleSurvivor
    ? 'A later leader wrote entries that no surviving server has. Accept that loss too, with `acceptsStaleSurvivor`.'
    : undefined;
}
