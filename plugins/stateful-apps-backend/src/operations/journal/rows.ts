import {
  AppRef,
  RepairRun,
  RepairState,
  RepairStepRun,
} from '@stateful-apps/backstage-plugin-common';
import {
  asRecord,
  CodedPlan,
  isBlank,
} from '@stateful-apps/backstage-plugin-common/internal';
import { appColumns } from '../../lib/database/queries';
import { notesOf } from './restricted';
import { convertNote, convertPlan, convertResult } from './uncodedRuns';

export interface RepairRow extends AppRef {
  id: string;
  set_uid: string;
  state: RepairState;
  why: string | null;
  request: string;
  plan: string;
  /** `null` if a release without codes started the run. */
  plan_codes: string | null;
  /** `null` until the run ends, and if a release without codes ended it. */
  end_codes: string | null;
  approved_by: string;
  reason: string;
  approved_at: string;
  ended_at: string | null;
  /** SQLite returns a number. */
  is_cancelled: boolean | number;
  is_task_cancelled: boolean | number | null;
  holder: string | null;
  fence: number;
  beats: number;
}

export interface StepRow {
  repair_id: string;
  step: number;
  started_at: string | null;
  ended_at: string | null;
  outcome: RepairStepRun['outcome'] | null;
  notes: string;
}

/** The row of a new repair, without a holder. */
export function toRow(run: RepairRun): Partial<RepairRow> {
  return {
    id: run.id,
    ...appColumns(run.ref),
    set_uid: run.setUid,
    state: run.state,
    why: run.why ?? null,
    request: JSON.stringify(run.request),
    plan: JSON.stringify(run.plan),
    plan_codes: JSON.stringify({ notes: run.notes, losses: run.losses }),
    approved_by: run.approvedBy,
    reason: run.reason,
    approved_at: run.approvedAt,
    is_cancelled: run.isCancelled,
  };
}

/** Up to 0.5.0, a blank setting meant `null`. Later requests lose their blanks before they are stored. */
function markLegacyResets(settings: Record<string, unknown> = {}): void {
  for (const [key, value] of Object.entries(settings)) {
    if (isBlank(value)) settings[key] = null;
    else if (!['labels', 'podAnnotations', 'nodeSelector'].includes(key))
      markLegacyResets(asRecord(value));
  }
}

export function toRun(row: RepairRow, steps: readonly StepRow[]): RepairRun {
  const request: RepairRun['request'] = JSON.parse(row.request);
  const { codes, ...plan }: CodedPlan = row.plan_codes
    ? { ...JSON.parse(row.plan), codes: JSON.parse(row.plan_codes) }
    : convertPlan(JSON.parse(row.plan), request);
  const losses = (codes?.losses ?? []).concat(
    row.end_codes ? JSON.parse(row.end_codes) : convertResult(row.why ?? ''),
  );
  if ('settings' in request) markLegacyResets(request.settings);
  for (const { action } of plan.steps)
    if (action?.type === 'apply-settings') markLegacyResets(action.settings);
  const stepRuns = plan.steps.map((_, index) =>
    toStepRun(steps.find(({ step }) => step === index)),
  );
  return {
    id: row.id,
    ref: appColumns(row),
    setUid: row.set_uid,
    request,
    plan,
    state: row.state,
    ...(row.why && { why: row.why }),
    ...codes,
    ...(losses.length > 0 && { losses }),
    steps: stepRuns,
    approvedBy: row.approved_by,
    reason: row.reason,
    approvedAt: row.approved_at,
    ...(row.ended_at && { endedAt: row.ended_at }),
    isCancelled: Boolean(row.is_cancelled),
    ...(row.is_task_cancelled ? { isTaskCancelled: true } : {}),
    ...restoreResults(stepRuns),
  };
}

/** Lifts the notes that clients of a restore act on into fields of the run. */
function restoreResults(steps: RepairStepRun[]): Partial<RepairRun> {
  const notes = notesOf({ steps });
  const safety = notes.findLast(({ code }) => code === 'safety-backup-taken');
  const compared = notes.findLast(({ restricted }) => restricted?.changes);
  const failure = steps.find(({ outcome }) => outcome === 'failed');
  const codes = failure?.notes.map(({ code }) => code) ?? [];
  return {
    ...(safety && { safetyBackup: safety.backup }),
    ...(compared && { changes: compared.restricted?.changes }),
    ...(codes.includes('safety-backup-failed') && {
      isSafetyBackupFailed: true,
    }),
    ...(codes.includes('backup-refused') && { isBackupRefused: true }),
  };
}

export function toStepRow(
  id: string,
  step: number,
  { startedAt, endedAt, outcome, notes }: RepairStepRun,
): StepRow {
  return {
    repair_id: id,
    step,
    started_at: startedAt ?? null,
    ended_at: endedAt ?? null,
    outcome: outcome ?? null,
    notes: JSON.stringify(notes),
  };
}

function toStepRun(row: StepRow | undefined): RepairStepRun {
  if (!row) return { notes: [] };
  return {
    ...(row.started_at && { startedAt: row.started_at }),
    ...(row.ended_at && { endedAt: row.ended_at }),
    ...(row.outcome && { outcome: row.outcome }),
    notes: JSON.parse(row.notes).map(convertNote),
  };
}
