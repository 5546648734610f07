import {
  annotateCommand,
  BackupSchedule,
  connectCommand,
  LOSS_KINDS,
  parseBackupSchedule,
  quote,
  RequestOf,
  scheduleAnnotation,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { WITHOUT_SNAPSHOTS } from '../../../protection/sources/snapshots';
import { describeRetained } from '../../../protection/sources/describeRetention';
import {
  doubtAboutFiles,
  whyMaybeNotOnClaims,
} from '../../../protection/evidence/doubts';
import { appData } from '../../../protection/evidence/appData';
import {
  snapshotClassFor,
  snapshotsView,
} from '../../../status/volumes/snapshots';
import { snapshotStorage } from '../../../status/volumes/snapshotStorage';
import {
  definePlanner,
  failedGuard,
  OperationCase,
  OperationResult,
} from '../../facts/OperationCase';
import { replicaClaims, replicasOf } from '../snapshots/replicaClaims';

const HOUR_MS = 3_600_000;

/** All that keeps a schedule from saving the app, so that one request to an administrator covers it. */
function findMissing(context: AssessContext): string[] {
  const { set, inputs } = context;
  if (set.app.kind === 'consul') {
    const command = connectCommand(inputs.ref, '--features backups');
    return inputs.backups
      ? []
      : [
          `Backups are disabled for this app. To enable them, run "${command}".`,
        ];
  }
  if (replicaClaims(context, replicasOf(context)).length === 0)
    return [
      `The pods of ${set.name} write to no PVC, and only PVCs can have snapshots.`,
    ];
  const lack = snapshotsView(context)?.unavailable;
  return [
    inputs.snapshotSchedule?.disabled,
    inputs.snapshots
      ? (inputs.snapshots.unreadable ??
        (lack && `${lack} ${WITHOUT_SNAPSHOTS}`))
      : 'The VolumeSnapshots have not been read yet.',
  ].flatMap(it => it ?? []);
}

function snapshotLimits(
  context: AssessContext,
  schedule: BackupSchedule,
): string[] {
  const { isSplit, offClaims, isInMemory } = appData(context);
  const stored = replicaClaims(context, replicasOf(context)).map(
    ({ name, claim }) =>
      snapshotStorage(context, {
        claim: name,
        className: claim && snapshotClassFor(context, claim).found?.name,
      }),
  );
  const lost = LOSS_KINDS.filter(loss =>
    stored.some(it => it.survives[loss].answer !== 'yes'),
  ).map(it => (it === 'pvc' ? 'PVC' : it));
  const isFrequent =
    schedule.type === 'cron'
      ? !/^(@|\d+ )/.test(schedule.expression)
      : schedule.type === 'interval' && schedule.ms < HOUR_MS;
  return [
    stored.find(it => it.whyUnusable)?.whyUnusable ??
      (lost.length > 0 &&
        `The snapshots may be lost with their ${lost.join(' or ')}.`),
    stored.find(it => it.survives.pvc.answer === 'unknown')?.whyUnknown,
    stored.some(it => it.isNotAtomic) && doubtAboutFiles(context),
    describeRetained(context),
    whyMaybeNotOnClaims(context),
    isSplit &&
      "A replica's PVCs are saved at different moments. A database that spans them, such as PostgreSQL with a separate WAL volume, may not recover from those snapshots.",
    offClaims.length > 0 &&
      `${offClaims[0].name} is on no PVC, so snapshots do not save it.`,
    isInMemory &&
      'The app saves nothing to disk, so snapshots do not have its data.',
    isFrequent && 'Snapshots are taken at most once an hour.',
  ].flatMap(it => it || []);
}

/** Changes no pod, so it also runs on a broken app. Any app's schedule can be turned off. */
function planSetSchedule(
  { context }: OperationCase,
  { schedule, scheduleOf }: RequestOf<'set-schedule'>,
): OperationResult {
  const { set } = context;
  const parsed = parseBackupSchedule(schedule);
  if (parsed.type === 'invalid') return failedGuard('Applies', parsed.error);
  const isOff = parsed.type === 'off';
  const missing = isOff || scheduleOf ? [] : findMissing(context);
  if (missing.length > 0) return failedGuard('Applies', missing.join(' '));
  const isConsul = set.app.kind === 'consul';
  const copies = isConsul ? 'backups' : 'snapshots';
  const what = scheduleOf ? 'restore tests' : copies;
  const annotation = scheduleAnnotation(scheduleOf);
  const before = set.annotations[annotation]?.trim();
  const outcome = isOff
    ? `${set.name} gets no more scheduled ${what}. The existing ${scheduleOf ? 'results' : 'ones'} are kept.`
    : `${set.name} gets ${what} on the schedule "${schedule}".`;
  return {
    guards: [],
    why: before ? `${outcome} Its current schedule is "${before}".` : outcome,
    notes: [
      ...(isOff || isConsul || scheduleOf
        ? []
        : snapshotLimits(context, parsed)),
      ...(scheduleOf && !isOff
        ? [
            `They run only if the app has scheduled ${copies}, and an administrator allows unattended tests.`,
          ]
        : []),
      ...(set.owner
        ? [
            `The operator of ${set.owner.kind} ${set.owner.name} may remove this annotation, or replace the StatefulSet because of it. Prefer to set ${annotation} through that resource, or ask an administrator for a default schedule.`,
          ]
        : []),
    ],
    untouched: ['all other settings of the StatefulSet, its pods and its PVCs'],
    steps: () => [
      {
        sentence: `Set the annotation ${annotation} to "${schedule}".`,
        commands: [annotateCommand(set, quote(`${annotation}=${schedule}`))],
        expects: 'No pod restarts.',
        action: {
          type: 'set-schedule',
          setUid: set.uid,
          schedule,
          ...(scheduleOf && { scheduleOf }),
        },
      },
    ],
  };
}

export const setSchedulePlanner = definePlanner('set-schedule', {
  needs: [],
  activity: 'Setting the schedule',
  plan: planSetSchedule,
  result: (_run, { schedule, scheduleOf }) =>
    `The schedule${scheduleOf ? ' of restore tests' : ''} is "${schedule}".`,
});
