import {
  ANNOTATION_BACKUP_CRONJOB,
  ANNOTATION_CACHE_VOLUMES,
  ANNOTATION_COPY_LOCATION,
  CronJobFacts,
  CronJobInputs,
  PersistentVolumeFacts,
  shellCommand,
  ToolCopy,
} from '../../common';
import { AssessContext } from '../../status/context';
import { isLive } from '../../status/contextQueries';
import { isPinnedToHost } from '../../status/nodeAffinity';
import {
  leastOf,
  Survives,
  survivesAt,
} from '../../status/volumes/snapshotStorage';
import { outlivesClaim, volumeSurvival } from '../../status/volumes/survival';
import { appData } from '../evidence/appData';
import { CATCHING_UP, latenessOf, scheduleOfTool } from '../evidence/lateness';
import { Copy, Gap, isInFuture, Source } from '../evidence/Source';
import { storeSurvives, UNKNOWN, worstOf } from '../evidence/stores';

type Problem = Pick<Gap, 'code' | 'reason' | 'isPending'>;

const failing = (reason: string): Problem => ({ code: 'ToolFailing', reason });
const unknown = (reason: string): Problem => ({ code: 'ToolUnknown', reason });
const pending = (reason: string): Problem => ({
  ...unknown(reason),
  isPending: true,
});

/** Whether the last Job that ended did not succeed. */
function hasFailed(
  { scheduledAt = '', succeededAt = '1970', activeJobs }: CronJobFacts,
  dueAt = '',
): boolean {
  // While one Job runs, only an earlier due time without a success shows a failure.
  const after = [succeededAt, dueAt][activeJobs] ?? '';
  return Date.parse(scheduledAt) > Date.parse(after);
}

/** Why the CronJob's last success is no current copy. Each reason follows its name. */
function judgeRuns(
  { set, now }: AssessContext,
  job: CronJobFacts,
  { timing }: CronJobInputs,
): Problem | undefined {
  const check = `Run "${shellCommand`kubectl -n ${set.namespace} describe cronjob ${job.name}`}".`;
  if (job.isSuspended)
    return failing('is suspended. Set its spec.suspend to false.');
  if (isInFuture(job.succeededAt, now))
    return unknown(
      `has its last success in the future, at ${job.succeededAt}. Check the cluster's clocks.`,
    );
  if (hasFailed(job, timing?.restartAt ?? timing?.dueAt))
    return failing(`failed in its last run. ${check}`);
  if (!timing)
    return unknown(`has a schedule that is not understood. ${check}`);
  const { state } = latenessOf(timing, now);
  if (state === 'overdue') return failing(`is overdue. ${check}`);
  if (!job.copyLocation || job.copyLocation === 'invalid')
    return unknown(
      `does not state where it stores its copies. Annotate it with ${ANNOTATION_COPY_LOCATION}: volume, node, storage or remote.`,
    );
  if (!job.succeededAt) return pending('has not succeeded yet.');
  return state === 'catching-up' ? pending(`${CATCHING_UP}.`) : undefined;
}

/** The losses of the app that another PVC of its namespace survives. */
function survivesOn(
  context: AssessContext,
  volume: PersistentVolumeFacts | undefined,
): Survives {
  if (!volume) return UNKNOWN;
  const hostOf = (it?: PersistentVolumeFacts) =>
    it && isPinnedToHost(it) ? it.pinnedToNodes![0] : undefined;
  const { claims, offClaims } = appData(context);
  const hosts = claims.map(name =>
    hostOf(
      context.persistentVolumes.get(context.claims.get(name)?.volumeName ?? ''),
    ),
  );
  const isOnOtherHost =
    hostOf(volume) !== undefined &&
    hosts.length > 0 &&
    offClaims.length === 0 &&
    hosts.every(it => it && it !== hostOf(volume));
  const { survival } = volumeSurvival(context, volume);
  const isLocal = survival === 'dies-with-node' && !isOnOtherHost;
  const survives = survivesAt(isLocal ? 'node' : 'storage', {
    namespace: outlivesClaim(volume) ? 'yes' : 'no',
  });
  return survival === 'unknown'
    ? { ...survives, node: UNKNOWN.node }
    : survives;
}

/** What the volumes that the Job writes to survive, or why they do not have its last dump. */
function judgeVolumes(
  context: AssessContext,
  job: CronJobFacts,
  { claims = [] }: CronJobInputs,
): Survives[] | Problem {
  const own = appData(context).claims;
  const places: Survives[] = [];
  for (const { name, claimName } of job.volumes) {
    if (claimName && own.includes(claimName)) continue;
    const place = claimName ? `PVC ${claimName}` : `the hostPath ${name}`;
    const unlessScratch = `If that is only scratch space, annotate the CronJob with ${ANNOTATION_CACHE_VOLUMES}=${name}.`;
    const { claim, volume } =
      claims.find(it => it.claim.name === claimName) ?? {};
    const isGone =
      claim?.phase !== 'Bound' ||
      Date.parse(claim.creationTimestamp ?? '') >
        Date.parse(job.succeededAt ?? '');
    if (claimName && !isLive(context, 'persistentvolumeclaims'))
      return unknown(`writes to ${place}, which cannot be read at the moment.`);
    if (claimName && isGone)
      return failing(
        `writes to ${place}, which is gone or was replaced since its last success. Check the PVC, and run the CronJob again. ${unlessScratch}`,
      );
    if (job.copyLocation === 'remote')
      return unknown(
        `is stated to store its copies outside the cluster, but writes to ${place}. ${unlessScratch} Otherwise correct ${ANNOTATION_COPY_LOCATION}.`,
      );
    places.push(
      claimName
        ? survivesOn(context, volume)
        : survivesAt('node', { namespace: 'yes' }),
    );
  }
  return places;
}

function judgeJob(
  context: AssessContext,
  given: CronJobInputs,
  source: string,
): Copy | Problem {
  const { job, unreadable } = given;
  if (unreadable) return unknown(`cannot be read. ${unreadable}`);
  if (!job)
    return failing(
      `does not exist. Create it, or correct the annotation ${ANNOTATION_BACKUP_CRONJOB}.`,
    );
  const places =
    judgeRuns(context, job, given) ?? judgeVolumes(context, job, given);
  if ('code' in places) return places;
  const stated = storeSurvives(leastOf(job.copyLocation), source);
  return {
    of: context.set.name,
    isWhole: true,
    isStated: true,
    source,
    summary: `${source} succeeded, and is stated to save all data. Nothing has checked its copies.`,
    takenAt: job.succeededAt,
    survives: worstOf(stated, ...places),
    whyUnknown: `${source} stores its copies on a volume that may be on the app's node.`,
  };
}

const OVERWRITES =
  "The CronJob's next run saves the app without the lost data, and can overwrite that dump.";

const suspendCommand = ({ namespace, name }: ToolCopy['backup']) =>
  shellCommand`kubectl -n ${namespace} patch cronjob ${name} -p ${'spec: {suspend: true}'}`;

/** The CronJob that the app's annotation names. Its exit code is the only evidence. */
export const cronJob: Source = {
  reports(context) {
    const given = context.inputs.cronJob;
    if (!given) return [];
    const { job, timing } = given;
    const name = `CronJob ${given.name}`;
    const found = judgeJob(context, given, name);
    const isCopy = 'source' in found;
    const isOn = timing && !job?.isSuspended;
    return [
      {
        tool: { id: 'cronjob', name },
        copies: isCopy ? [found] : [],
        gaps: isCopy ? [] : [{ ...found, reason: `${name} ${found.reason}` }],
        isWhole: true,
        schedule: isOn ? scheduleOfTool(name, timing) : undefined,
        takenAt: [job?.succeededAt],
        changesAt: timing && latenessOf(timing, context.now).until,
      },
    ];
  },
  restore: {
    tool: 'cronjob',
    copies({ cronJob: { job } = {} }) {
      if (!job?.succeededAt) return [];
      return [
        {
          tool: 'cronjob',
          source: `The dump of CronJob ${job.name}`,
          backup: job,
          method: 'dump',
          takenAt: job.succeededAt,
          urgently: `${OVERWRITES} Run "${suspendCommand(job)}".`,
        },
      ];
    },
    steps: (_, [{ copy }]) => ({
      warning: OVERWRITES,
      steps: [
        {
          sentence:
            'Suspend the CronJob. Restore its dump with your own commands, accept the loss, and set spec.suspend to false.',
          command: suspendCommand(copy.backup),
        },
      ],
    }),
  },
};
