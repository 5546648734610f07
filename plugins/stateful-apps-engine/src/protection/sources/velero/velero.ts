import {
  asSentence,
  includesNamespace,
  VeleroBackupFacts,
  VeleroRecord,
  VeleroResult,
  VeleroRun,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { isLive } from '../../../status/contextQueries';
import { appData } from '../../evidence/appData';
import {
  CATCHING_UP,
  latenessOf,
  scheduleOfTool,
} from '../../evidence/lateness';
import { Copy, Gap, Report, Source } from '../../evidence/Source';
import { copyOf, impliedResult, isProven, toolCopiesOf } from './copies';
import { restoreSteps } from './restoreSteps';
import { applies, explainSkip, runVelero, Subject, subjectOf } from './skips';

/** A PVC that several pods mount can have several records. The first of these counts. */
const OUTCOMES: ReadonlyArray<VeleroResult['outcome']> = [
  'copied',
  'failed',
  'empty',
  'running',
];

function explainRecord(
  { result, backup }: Omit<VeleroRecord, 'claim'>,
  name: string,
): Gap {
  const check = runVelero('backup', backup);
  if (result.outcome === 'failed')
    return {
      code: 'ToolFailing',
      reason: `Velero could not copy ${name}${result.message ? `: ${asSentence(result.message)}` : '.'} ${check}`,
    };
  const problem = {
    empty: 'is empty',
    running: 'has not finished',
    copied: backup.expiresAt ? 'has expired' : 'has no expiration time',
  }[result.outcome];
  return {
    code: 'ToolUnknown',
    reason: `Velero's copy of ${name} ${problem}. ${check}`,
  };
}

const isOlder = ({ claim }: Subject, { startedAt }: VeleroBackupFacts) =>
  claim?.phase === 'Bound' &&
  Date.parse(startedAt) >= Date.parse(claim.creationTimestamp ?? '');

/** Velero's server can narrow a Backup's namespaces, which the Schedule does not show. */
function explainExclusion(
  { set }: AssessContext,
  { schedule, backup, failed }: VeleroRun,
  subject: Subject,
): Gap | undefined {
  const found = [failed, backup].find(
    it =>
      it &&
      isOlder(subject, it) &&
      !includesNamespace(it.scope, set.namespace) &&
      !(Date.parse(schedule.changedAt ?? '') > Date.parse(it.startedAt)),
  );
  return (
    found && {
      code: 'ToolIdle',
      reason: `Velero backup ${found.name} excludes the namespace ${set.namespace}, although its schedule does not. Remove the namespace's label velero.io/exclude-from-backup, or add the label that the schedule selects namespaces by.`,
    }
  );
}

/** What a Schedule's newest completed Backup did with one PVC. */
function judgeClaim(
  context: AssessContext,
  run: VeleroRun,
  subject: Subject,
): Copy | Gap {
  const { backup, schedule } = run;
  const { name, claim } = subject;
  const rank = (it: VeleroRecord) => OUTCOMES.indexOf(it.result.outcome);
  const [record] = context.inputs
    .velero!.records.filter(
      it => it.claim.uid === claim?.uid && it.backup.uid === backup?.uid,
    )
    .sort((a, b) => rank(a) - rank(b));
  const isIncluded =
    backup &&
    isOlder(subject, backup) &&
    applies(context, backup.scope, subject);
  const result =
    record?.result ?? (isIncluded && impliedResult(context, backup, subject));
  if (result && backup)
    return isProven({ result, backup }, context.now)
      ? copyOf(context, run, { result, backup }, name)
      : { ...explainRecord({ result, backup }, name), of: name };
  const skip =
    explainExclusion(context, run, subject) ??
    (isIncluded && explainSkip(context, backup, run, subject));
  return {
    of: name,
    ...(skip || {
      code: 'ToolUnknown',
      reason: `Velero schedule ${schedule.name} has not finished a backup of ${name} yet.`,
      isPending: true,
    }),
  };
}

/** Why none of a Schedule's copies is current. */
function faultOf(run: VeleroRun, now: number): Gap | undefined {
  const { schedule, backup, location, timing } = run;
  const gap = (code: Gap['code'], text: string): Gap => ({
    code,
    reason: `Velero schedule ${schedule.name} ${text}. ${runVelero('schedule', schedule)}`,
  });
  if (schedule.isInvalid) return gap('ToolFailing', 'is invalid');
  if (backup && (location?.isUnavailable ?? true))
    return {
      code: 'ToolFailing',
      reason: `Velero's storage location ${backup.location} ${location ? 'is unavailable' : 'does not exist'}. Ask a cluster administrator to check it.`,
    };
  if (run.failed) return gap('ToolFailing', 'failed in its last backup');
  if (!timing)
    return gap('ToolUnknown', 'has a cron expression that is not understood');
  const { state } = latenessOf(timing, now);
  if (state === 'overdue') return gap('ToolFailing', 'is overdue');
  return state === 'catching-up'
    ? { ...gap('ToolUnknown', CATCHING_UP), isPending: true }
    : undefined;
}

function reportOf(
  context: AssessContext,
  run: VeleroRun,
  subjects: Subject[],
): Report {
  const { schedule, backup, timing } = run;
  const name = `Velero schedule ${schedule.name}`;
  const tool = { id: 'velero', name };
  const only = (gap: Gap) => ({ tool, copies: [], gaps: [gap] });
  const unreadable = isLive(context, 'persistentvolumeclaims')
    ? context.inputs.velero?.unreadable
    : "The app's PVCs cannot be read at the moment.";
  if (schedule.isPaused)
    return only({ code: 'ToolIdle', reason: `${name} is paused.` });
  if (unreadable) return only({ code: 'ToolUnknown', reason: unreadable });
  const found = subjects.map(it => judgeClaim(context, run, it));
  const gaps = found.filter(it => 'code' in it);
  // A Schedule for manifests alone is common, and its faults put no data at risk.
  if (found.length === gaps.filter(it => it.code === 'ToolIdle').length)
    return { tool, copies: [], gaps };
  const fault = faultOf(run, context.now);
  const copies = found.filter(it => 'source' in it);
  const changes = [
    (timing && latenessOf(timing, context.now).until) ?? NaN,
    Date.parse(backup?.expiresAt ?? ''),
  ];
  return {
    ...(fault ? only(fault) : { tool, copies, gaps }),
    schedule: timing && scheduleOfTool(name, timing),
    takenAt: copies.map(it => it.takenAt),
    changesAt: Math.min(...changes.filter(it => it > context.now)),
  };
}

/** One report for each Schedule that includes a PVC with data. */
function reportsOf(context: AssessContext): Report[] {
  const { runs = [], unreadable, mayApply } = context.inputs.velero ?? {};
  if (runs.length === 0 && !mayApply) return [];
  const subjects = appData(context).claims.map(it => subjectOf(context, it));
  const reports = runs.flatMap(run => {
    const own = subjects.filter(it => applies(context, run.schedule.scope, it));
    return own.length > 0 ? reportOf(context, run, own) : [];
  });
  // Without the list of Schedules, any of them may apply.
  return unreadable && runs.length === 0 && subjects.length > 0
    ? [
        {
          tool: { id: 'velero', name: 'Velero' },
          copies: [],
          gaps: [{ code: 'ToolUnknown', reason: unreadable }],
        },
      ]
    : reports;
}

/** When Velero copied each of the app's present PVCs, also in manual Backups. */
function copyTimes(context: AssessContext): string[] {
  const { inputs, claims, now } = context;
  return (inputs.velero?.records ?? [])
    .filter(
      it =>
        claims.get(it.claim.name)?.uid === it.claim.uid &&
        isProven(it, now) &&
        appData(context).claims.includes(it.claim.name),
    )
    .map(it => it.backup.startedAt);
}

export const velero: Source = {
  reports: context =>
    context.inputs.velero
      ? [
          ...reportsOf(context),
          { copies: [], gaps: [], takenAt: copyTimes(context) },
        ]
      : [],
  restore: {
    tool: 'velero',
    copies: inputs => (inputs.velero ? toolCopiesOf(inputs.velero) : []),
    steps: (namespace, found) =>
      restoreSteps(
        found[0].copy.backup,
        namespace,
        found.map(({ claim, copy }) => ({
          ...claim,
          method: copy.method as VeleroResult['method'],
        })),
      ),
  },
};
