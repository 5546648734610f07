import { LoggerService } from '@backstage/backend-plugin-api';
import {
  PreflightFinding,
  PreflightReport,
} from '@stateful-apps/backstage-plugin-common';

const SEVERITY_LABELS: Record<PreflightFinding['level'], string> = {
  pass: 'ok',
  warning: 'warning',
  unknown: 'unknown',
  refusal: 'refused',
};
const SEVERITY_WIDTH = Math.max(
  ...Object.values(SEVERITY_LABELS).map(word => word.length),
);

/** Tells every finding, a line each, so that all can be mended at once. */
export function logPreflight(
  report: PreflightReport,
  logger: LoggerService,
): void {
  logger.info('Preflight:');
  for (const { level, sentence, next } of report.findings) {
    const line = [
      `  ${SEVERITY_LABELS[level].padEnd(SEVERITY_WIDTH)}`,
      sentence,
      next,
    ]
      .filter(Boolean)
      .join(' ');
    if (level === 'refusal') logger.error(line);
    else if (level === 'pass') logger.info(line);
    else logger.warn(line);
  }
}
