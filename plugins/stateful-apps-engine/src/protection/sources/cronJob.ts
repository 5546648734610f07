import {
  ANNOTATION_BACKUP_CRONJOB,
  ANNOTATION_COPY_LOCATION,
  CronJobInputs,
  shellCommand,
} from '../../common';
import { AssessContext } from '../../status/context';
import { survivesAt } from '../../status/volumes/snapshotStorage';
import { Copy, Gap, overdueAt, Source } from '../evidence/Source';

function judgeJob(
  { set, now }: AssessContext,
  { name, job, dueAt, unreadable }: CronJobInputs,
): Copy | Gap {
  const source = `CronJob ${name}`;
  const gap = (code: Gap['code'], text: string): Gap => ({
    code,
    reason: `${source} ${text}`,
  });
  if (unreadable) return gap('ToolUnknown', `cannot be read. ${unreadable}`);
  if (!job)
    return gap(
      'ToolFailing',
      `does not exist. Create it, or correct the annotation ${ANNOTATION_BACKUP_CRONJOB}.`,
    );
  const { scheduledAt = '', succeededAt, copyLocation } = job;
  const check = `Run "${shellCommand`kubectl -n ${set.namespace} describe cronjob ${name}`}".`;
  if (job.isSuspended)
    return gap('ToolFailing', 'is suspended. Set its spec.suspend to false.');
  // While a Job runs, only an earlier due time without a success shows a failure.
  const failsAfter = job.isActive ? dueAt : (succeededAt ?? '1970');
  if (Date.parse(scheduledAt) > Date.parse(failsAfter ?? ''))
    return gap('ToolFailing', `failed in its last run. ${check}`);
  if (now >= overdueAt(dueAt))
    return gap('ToolFailing', `is overdue. ${check}`);
  if (!dueAt)
    return gap(
      'ToolUnknown',
      `has a schedule that is not understood. ${check}`,
    );
  if (!copyLocation || copyLocation === 'invalid')
    return gap(
      'ToolUnknown',
      `does not state where it stores its copies. Annotate it with ${ANNOTATION_COPY_LOCATION}: volume, node, storage or remote.`,
    );
  if (!succeededAt)
    return { ...gap('ToolUnknown', 'has not succeeded yet.'), isPending: true };
  const survives = survivesAt(copyLocation, {
    isStated: true,
    namespace: 'yes',
  });
  survives.namespace.basis = 'stated';
  return {
    of: set.name,
    isWhole: true,
    source,
    summary: `${source} succeeded, and is stated to save all data.`,
    takenAt: succeededAt,
    survives,
    whyUnknown: `${source} stores its copies with the volume, which may be on one node.`,
  };
}

/** The CronJob that the app's annotation names. Its exit code is the only evidence. */
export const cronJob: Source = {
  reports(context) {
    const given = context.inputs.cronJob;
    if (!given) return [];
    const found = judgeJob(context, given);
    return [
      {
        tool: { id: 'cronjob', name: `CronJob ${given.name}` },
        copies: 'source' in found ? [found] : [],
        gaps: 'source' in found ? [] : [found],
        isWhole: true,
        takenAt: [given.job?.succeededAt],
        changesAt: overdueAt(given.dueAt),
      },
    ];
  },
};
