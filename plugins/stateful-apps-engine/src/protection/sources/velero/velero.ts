import {
  ANNOTATION_COPY_LOCATION,
  asSentence,
  ToolCopy,
  VeleroRecord,
  VeleroResult,
  VeleroRun,
} from '../../../common';
import { AssessContext } from '../../../status/context';
import { isLive } from '../../../status/contextQueries';
import {
  snapshotStorage,
  survivesAt,
} from '../../../status/volumes/snapshotStorage';
import { Copy, Gap, overdueAt, Report, Source } from '../../evidence/Source';
import { needsAtomicCopy } from '../../evidence/doubts';
import { appData } from '../../evidence/appData';
import { restoreSteps } from './restoreSteps';
import { applies, explainSkip, runVelero, Subject, subjectOf } from './skips';

/** A PVC that several pods mount can have several records. The first of these counts. */
const OUTCOMES: ReadonlyArray<VeleroResult['outcome']> = [
  'copied',
  'failed',
  'empty',
  'running',
];

/** The one rule for whether a record proves a copy. */
function isProven({ result, backup }: VeleroRecord, now: number): boolean {
  return (
    result.outcome === 'copied' &&
    backup.outcome === 'completed' &&
    Date.parse(backup.expiresAt ?? '') > now
  );
}

function copyOf(
  context: AssessContext,
  { location, serviceNamespace }: VeleroRun,
  { backup, result }: VeleroRecord,
  claim: string,
): Copy {
  const { set } = context;
  const stated = location?.copyLocation;
  const source = `Velero backup ${backup.name}`;
  const isOfFiles = result.method === 'files';
  return {
    of: claim,
    source,
    summary: `${source} copied all PVCs to ${backup.location}.`,
    takenAt: backup.startedAt,
    survives: survivesAt(
      stated === 'invalid'
        ? undefined
        : (stated ?? (serviceNamespace ? 'storage' : 'remote')),
      {
        isStated: stated && stated !== 'invalid',
        namespace: serviceNamespace === set.namespace ? 'no' : 'yes',
      },
    ),
    whyUnknown: `It is unknown which losses Velero's storage location ${backup.location} survives. Ask a cluster administrator to set its annotation ${ANNOTATION_COPY_LOCATION} to node, storage or remote.`,
    isNotAtomic: !isOfFiles && snapshotStorage(context, { claim }).isNotAtomic,
    ...(isOfFiles &&
      needsAtomicCopy(context) && {
        doubt: `Velero copied ${set.workload?.image?.name ?? 'the app'}'s files while it ran, so they may not restore. Use the data mover or a dump.`,
      }),
  };
}

function explainRecord({ result, backup }: VeleroRecord, name: string): Gap {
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

/** What a Schedule's newest completed Backup did with one PVC. */
function judgeClaim(
  context: AssessContext,
  run: VeleroRun,
  subject: Subject,
): Copy | Gap {
  const { backup, schedule, uploads } = run;
  const { name, claim } = subject;
  const rank = (it: VeleroRecord) => OUTCOMES.indexOf(it.result.outcome);
  const [record] = context.inputs
    .velero!.records.filter(
      it => it.claim.uid === claim?.uid && it.backup.uid === backup?.uid,
    )
    .sort((a, b) => rank(a) - rank(b));
  if (record)
    return isProven(record, context.now)
      ? copyOf(context, run, record, name)
      : { ...explainRecord(record, name), of: name };
  const skip =
    backup &&
    claim?.phase === 'Bound' &&
    Date.parse(backup.startedAt) >= Date.parse(claim.creationTimestamp ?? '') &&
    applies(context, backup.scope, subject) &&
    explainSkip(context, backup, uploads, subject);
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
  const { schedule, backup, location, dueAt } = run;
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
  if (run.hasFailed) return gap('ToolFailing', 'failed in its last backup');
  if (now >= overdueAt(dueAt)) return gap('ToolFailing', 'is overdue');
  return dueAt
    ? undefined
    : gap('ToolUnknown', 'has a cron expression that is not understood');
}

function reportOf(
  context: AssessContext,
  run: VeleroRun,
  subjects: Subject[],
): Report {
  const { schedule, backup, dueAt } = run;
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
  const isForData = found.some(it => !('code' in it) || it.code !== 'ToolIdle');
  const fault = isForData && faultOf(run, context.now);
  if (fault) return only(fault);
  return {
    tool,
    copies: found.filter(it => 'source' in it),
    gaps,
    changesAt: Math.min(
      ...[overdueAt(dueAt), Date.parse(backup?.expiresAt ?? '')].filter(
        it => it > context.now,
      ),
    ),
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

function toolCopyOf({ backup, claim, result }: VeleroRecord): ToolCopy {
  return {
    tool: 'velero',
    source: `Velero backup ${backup.name}`,
    backup,
    claim,
    method: result.method,
    takenAt: backup.startedAt,
    expiresAt: backup.expiresAt,
  };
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
    copies: inputs =>
      inputs.velero?.records.filter(it => isProven(it, 0)).map(toolCopyOf) ??
      [],
    steps: (namespace, found) =>
      restoreSteps(
        found[0].copy.backup,
        namespace,
        found.map(({ claim, copy }) => ({ ...claim, method: copy.method })),
      ),
  },
};
