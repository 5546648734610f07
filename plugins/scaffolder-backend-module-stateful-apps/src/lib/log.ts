import {
  BackstageCredentials,
  LoggerService,
} from '@backstage/backend-plugin-api';
import {
  AppView,
  ConsulMembersView,
  ObjectChange,
  ObjectRef,
  PreflightFinding,
  PreflightReport,
} from '@stateful-apps/backstage-plugin-common';
import { formatMembers } from '@stateful-apps/backstage-plugin-common/internal';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { explainError, isTransient } from './errors';
import { SERVER_COMMAND_TIMEOUT_MS } from './progress';
import { pollUntil, WaitOptions } from './wait';

/** Formats an object as `StatefulSet course/web`. */
export function objectName({ kind, namespace, name }: ObjectRef): string {
  return `${kind} ${namespace ? `${namespace}/` : ''}${name}`;
}

/** Counts the objects that were created, changed or deleted. */
export function countChanges(changes: ObjectChange[]): number {
  return changes.filter(
    ({ change }) => change !== 'unchanged' && change !== 'kept',
  ).length;
}

const CHANGE_WIDTH = 'unchanged'.length;

/** Logs each object's change, followed by its diff. */
export function logChanges(
  changes: ObjectChange[],
  logger: LoggerService,
): void {
  for (const { object, change, diff } of changes) {
    logger.info(`  ${change.padEnd(CHANGE_WIDTH)} ${objectName(object)}`);
    for (const line of diff) logger.info(`      ${line}`);
  }
}

const SEVERITY_LABELS: Record<PreflightFinding['level'], string> = {
  pass: 'ok',
  warning: 'warning',
  unknown: 'unknown',
  refusal: 'refused',
};
const SEVERITY_WIDTH = Math.max(
  ...Object.values(SEVERITY_LABELS).map(word => word.length),
);

/**
 * Logs every finding on its own line, so that the user can fix all of them at
 * once.
 */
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

/**
 * Logs the output of `consul members` from one pod. If the command cannot run,
 * logs the backend's view of the members instead.
 *
 * @returns the table.
 */
export async function logMembers(
  view: AppView,
  options: WaitOptions & {
    apps: StatefulAppsService;
    credentials: BackstageCredentials;
    logger: LoggerService;
  },
): Promise<string> {
  const { apps, clock, credentials, deadline, logger, signal } = options;
  let failure = '';
  const answer = await pollUntil<{ members?: ConsulMembersView }>(
    async () => {
      try {
        const members = await apps.getConsulMembers(view.ref, {
          credentials,
          signal,
        });
        return { members };
      } catch (error) {
        signal?.throwIfAborted();
        failure = explainError(error);
        return isTransient(error) ? undefined : {};
      }
    },
    {
      ...options,
      deadline: Math.min(deadline, clock.now() + SERVER_COMMAND_TIMEOUT_MS),
    },
  );
  const members = answer?.members;
  const text = members ? members.text.trimEnd() : formatMembers(view);
  if (members) logger.info(`consul members, in ${members.pod}:`);
  // The backend runs the command only in apps that it created.
  else if (!view.set.isCreated)
    logger.info('The members as the backend last saw them:');
  else {
    logger.warn(
      `consul members could not be run: ${failure} The members as the backend last saw them:`,
    );
  }
  for (const line of text.split('\n')) logger.info(`  ${line}`);
  // Templates show the table in a Markdown code block, which a member's name must not close.
  return text.replace(/`{3,}|~{3,}/g, fence => [...fence].join(' '));
}
