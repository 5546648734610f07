import { LEAVE_SECONDS } from '../../assess/consul';
import { parseBackupSchedule } from '../../backups/schedule';
import { parseQuantity } from '../../kubernetes';
import { AppOptions, ConsulOptions, ResourceOptions } from '../../model';
import { checkPages } from '../checks/checkPages';
import { COURSE_GRACE_SECONDS } from '../consul/COURSE_GRACE_SECONDS';

interface OptionProblem {
  path: string[];
  message: string;
}

const CRON_FIELDS = [
  { name: 'minute', min: 0, max: 59 },
  { name: 'hour', min: 0, max: 23 },
  { name: 'day of the month', min: 1, max: 31 },
  {
    name: 'month',
    min: 1,
    max: 12,
    names: /^(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)$/,
  },
  {
    name: 'day of the week',
    min: 0,
    max: 7,
    names: /^(sun|mon|tue|wed|thu|fri|sat)$/,
  },
];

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
  const path = ['backupSchedule'];
  if (schedule.type === 'invalid') return [{ path, message: schedule.error }];
  if (schedule.type !== 'cron') return [];
  const fields = schedule.expression.split(' ');
  const at = fields.findIndex(
    (field, i) => !isCronField(field, CRON_FIELDS[i]),
  );
  if (at < 0) return [];
  const { name, min, max } = CRON_FIELDS[at];
  const message = `"${fields[at]}" is not a valid ${name} (${min} to ${max}) of a cron expression such as 0 3 * * *.`;
  return [{ path, message }];
}

/** The backend's cron library decides in the end; this catches typos while the form is still open. */
function isCronField(
  field: string,
  { min, max, names }: (typeof CRON_FIELDS)[number],
): boolean {
  const isValue = (value?: string) =>
    value === undefined ||
    names?.test(value) ||
    (Number(value) >= min && Number(value) <= max);
  return field.split(',').every(item => {
    const range = /^(?:\*|(\w+)(?:-(\w+))?)(?:\/0*[1-9]\d*)?$/.exec(item);
    return range && isValue(range[1]) && isValue(range[2]);
  });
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
