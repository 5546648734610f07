import { LEAVE_SECONDS } from '../../assess/consul/LEAVE_SECONDS';
import { parseBackupSchedule } from '../../backups/schedule';
import { parseQuantity } from '../../kubernetes/parseQuantity';
import { AppOptions, ConsulOptions, ResourceOptions } from '../../model';
import { checkPages } from './checkPages';
import { COURSE_GRACE_SECONDS } from '../consul/COURSE_GRACE_SECONDS';

interface OptionProblem {
  path: string[];
  message: string;
}

function leaveProblems(options: ConsulOptions): OptionProblem[] {
  const { enabled, gracePeriodSeconds } = options.leave;
  if (!enabled || gracePeriodSeconds > LEAVE_SECONDS) return [];
  const least = LEAVE_SECONDS + 1;
  const isCourse = options.preset === 'course';
  if (isCourse && gracePeriodSeconds === COURSE_GRACE_SECONDS) return [];
  const orCourse = isCourse
    ? `, or the course’s own ${COURSE_GRACE_SECONDS}, which may be too short`
    : '';
  return [
    {
      path: ['leave', 'gracePeriodSeconds'],
      message: `Must be ${least} or more${orCourse}: \`consul leave\` takes up to ${LEAVE_SECONDS} seconds, and a pod that is killed before its end has not left.`,
    },
  ];
}

function quorumProblems(options: ConsulOptions): OptionProblem[] {
  if (options.minQuorum <= options.servers) return [];
  return [
    {
      path: ['minQuorum'],
      message: `Must be at most the number of servers, ${options.servers}.`,
    },
  ];
}

function scheduleProblems({ backupSchedule }: ConsulOptions): OptionProblem[] {
  if (backupSchedule === undefined) return [];
  const schedule = parseBackupSchedule(backupSchedule);
  if (schedule.type !== 'invalid') return [];
  return [{ path: ['backupSchedule'], message: schedule.error }];
}

function resourceProblems(resources: ResourceOptions): OptionProblem[] {
  const problems: OptionProblem[] = [];
  for (const name of ['cpu', 'memory'] as const) {
    const request = resources.requests?.[name];
    const limit = resources.limits?.[name];
    if (request === undefined || limit === undefined) continue;
    if (parseQuantity(request)! > parseQuantity(limit)!) {
      problems.push({
        path: ['resources', 'requests', name],
        message: `${request} is more than the limit, ${limit}.`,
      });
    }
  }
  return problems;
}

/**
 * What does not go together in options whose fields are right each by itself.
 *
 * @internal
 */
export function findOptionProblems(options: AppOptions): OptionProblem[] {
  const problems = resourceProblems(options.resources);
  if (options.kind === 'consul') {
    return [
      ...problems,
      ...leaveProblems(options),
      ...quorumProblems(options),
      ...scheduleProblems(options),
    ];
  }
  if (options.html.source !== 'inline') return problems;
  const pages = checkPages(options.html.pages, options.replicas);
  return [
    ...problems,
    ...pages.map(({ ordinal, sentence }) => ({
      path: ['html', 'pages', ...(ordinal === undefined ? [] : [ordinal])],
      message: sentence,
    })),
  ];
}
