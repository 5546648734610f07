import { LoggerService } from '@backstage/backend-plugin-api';
import { ObjectChange } from '@stateful-apps/backstage-plugin-common';
import { objectName } from './objectName';

const CHANGE_WIDTH = 'unchanged'.length;

/** Tells what happens to each object, with its diff below. */
export function logChanges(
  changes: ObjectChange[],
  logger: LoggerService,
): void {
  for (const { object, change, diff } of changes) {
    logger.info(`  ${change.padEnd(CHANGE_WIDTH)} ${objectName(object)}`);
    for (const line of diff) logger.info(`      ${line}`);
  }
}
