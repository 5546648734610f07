import { LoggerService } from '@backstage/backend-plugin-api';
import {
  AppRef,
  GuardResult,
  nameRepair,
  RepairPlan,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';

const GUARD_LABELS: Record<GuardResult['outcome'], string> = {
  pass: 'ok',
  unknown: 'unknown',
  fail: 'refused',
};
const WIDTH = Math.max(...Object.values(GUARD_LABELS).map(word => word.length));

/** Tells a plan: what has to hold, what is done in which order, and what is lost. */
export function logPlan(
  ref: AppRef,
  request: RepairRequest,
  { guards, steps, loss }: RepairPlan,
  logger: LoggerService,
): void {
  logger.info(`Plan to ${nameRepair(request, ref)}:`);
  for (const { outcome, sentence, command } of guards) {
    const line = `  ${GUARD_LABELS[outcome].padEnd(WIDTH)} ${sentence}`;
    if (outcome === 'pass') {
      logger.info(line);
      continue;
    }
    logger.warn(line);
    if (command) logger.warn(`  ${' '.repeat(WIDTH)} ${command}`);
  }
  if (steps.length === 0) return;
  for (const [index, { sentence }] of steps.entries()) {
    logger.info(`  ${index + 1}. ${sentence}`);
  }
  logger.info(loss ? `What is lost: ${loss.sentence}` : 'Nothing is lost.');
}
