import { LoggerService } from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { BatchedLogger } from '../lib/BatchedLogger';
import { withoutStack } from '../lib/errors';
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

/** Every action of the module. */
export function createActions(
  dependencies: ActionDependencies & {
    catalog: CatalogService;
    clock: Clock;
    appUrl: string;
  },
) {
  return [
    withPlainErrors(createNginxAction(dependencies)),
    withPlainErrors(createConsulAction(dependencies)),
    withPlainErrors(createWaitReadyAction(dependencies)),
    withPlainErrors(createConsulHealthAction(dependencies)),
    withPlainErrors(createDeleteAction(dependencies)),
    withPlainErrors(createRepairConsulAction(dependencies)),
    withPlainErrors(createRejoinAction(dependencies)),
    withPlainErrors(createRemovePeerAction(dependencies)),
    withPlainErrors(createRestartPodAction(dependencies)),
    withPlainErrors(createOperationAction(dependencies)),
    withPlainErrors(createBackupAction(dependencies)),
    withPlainErrors(createRestoreAction(dependencies)),
    withPlainErrors(createRehearseAction(dependencies)),
  ];
}

/** Also keeps the lines of the action's log in order. */
function withPlainErrors<T extends { handler(ctx: never): Promise<void> }>(
  action: T,
): T {
  return {
    ...action,
    async handler(ctx: { logger: LoggerService }) {
      const logger = new BatchedLogger(ctx.logger);
      try {
        await action.handler({ ...ctx, logger } as never);
      } catch (error) {
        throw withoutStack(error);
      } finally {
        logger.flush();
      }
    },
  };
}
