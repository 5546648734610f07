import { CatalogService } from '@backstage/plugin-catalog-node';
import { Clock } from '../lib/wait';
import { ActionDependencies } from './ActionDependencies';
import { createBackupAction } from './backups/backupAction';
import { createRehearseAction } from './backups/rehearseAction';
import { createRestoreAction } from './backups/restoreAction';
import { createConsulHealthAction } from './consulHealth';
import { createConsulAction } from './createConsul';
import { createNginxAction } from './createNginx';
import { createDeleteAction } from './deleteApp';
import { createOperationAction } from './operation';
import { createRejoinAction } from './rejoin';
import { createRemovePeerAction } from './removePeer';
import { createRepairConsulAction } from './repairConsul';
import { createRestartPodAction } from './restartPod';
import { createWaitReadyAction } from './waitReady';
import { withFailureReport } from './withFailureReport';
import { createHabits } from './withHabits';

/** Every action of the module. */
export function createActions(
  dependencies: ActionDependencies & {
    catalog: CatalogService;
    clock: Clock;
    appUrl: string;
  },
) {
  return [
    createNginxAction(dependencies),
    createConsulAction(dependencies),
    createWaitReadyAction(dependencies),
    withFailureReport(createConsulHealthAction(dependencies), dependencies),
    createDeleteAction(dependencies),
    withFailureReport(createRepairConsulAction(dependencies), dependencies),
    withFailureReport(createRejoinAction(dependencies), dependencies),
    createRemovePeerAction(dependencies),
    createRestartPodAction(dependencies),
    withFailureReport(createOperationAction(dependencies), dependencies),
    createBackupAction(dependencies),
    withFailureReport(createRestoreAction(dependencies), dependencies),
    createRehearseAction(dependencies),
  ].map(createHabits(dependencies));
}
