import { RepairRun } from '../../model';

/**
 * What a person does where no new cluster forms to restore the data into. A
 * server that has met one of before waits for it, and does not form another: so
 * it is where a machine is lost while the pods are deleted.
 *
 * @returns nothing where no new cluster has to form.
 */
export function bootstrapInstructions({ plan: { steps } }: RepairRun): string {
  const isRebuilt = steps.some(it => it.action?.type === 'restore-snapshot');
  const step = steps.findIndex(it => it.isPointOfNoReturn) + 1;
  return isRebuilt
    ? ` If all servers run and none comes to lead, some wait for servers of before: delete all pods once more, as in step ${step}. The data are saved.`
    : '';
}
