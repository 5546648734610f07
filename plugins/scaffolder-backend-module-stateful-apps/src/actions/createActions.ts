import { ActionDependencies } from './ActionDependencies';
import { backupAction } from './backups/backupAction';
import { rehearseAction } from './backups/rehearseAction';
import { restoreAction } from './backups/restoreAction';
import { restoreTestAction } from './backups/restoreTestAction';
import { consulHealthAction } from './consulHealth';
import { createConsulAction } from './createConsul';
import { createNginxAction } from './createNginx';
import { deleteAction } from './deleteApp';
import { operationAction } from './operation';
import { rejoinAction } from './rejoin';
import { removePeerAction } from './removePeer';
import { repairConsulAction } from './repairConsul';
import { restartPodAction } from './restartPod';
import { waitReadyAction } from './waitReady';
import { createActionFactory } from './createActionFactory';

/** Every action of the module. */
export function createActions(dependencies: ActionDependencies) {
  return [
    createNginxAction,
    createConsulAction,
    waitReadyAction,
    consulHealthAction,
    deleteAction,
    repairConsulAction,
    rejoinAction,
    removePeerAction,
    restartPodAction,
    operationAction,
    backupAction,
    restoreAction,
    rehearseAction,
    restoreTestAction,
  ].map(createActionFactory(dependencies));
}
