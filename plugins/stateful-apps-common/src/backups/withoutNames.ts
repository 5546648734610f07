import { RepairRequest, RepairRun, RestoreChanges } from '../model';

/** Replaces each key and the prefix of a restore, for a caller who may not compare backups. */
export const HIDDEN_NAME = '…';

/** Whether a request restores keys whose names its reader did not get. */
export function hasHiddenNames(request: RepairRequest): boolean {
  return (
    'backup' in request && (request.prefix ?? request.keys?.[0]) === HIDDEN_NAME
  );
}

/** For a reader who may neither restore nor download the backup. */
export function withoutNames({
  warnings,
  keys,
  records,
}: RestoreChanges): RestoreChanges {
  return {
    warnings: warnings.map(({ code, message, count, isDataDeleted }) => ({
      code,
      message,
      count,
      ...(isDataDeleted && { isDataDeleted }),
    })),
    keys,
    records: records.map(({ type, title, totals }) => ({
      type,
      title,
      totals,
    })),
    areNamesHidden: true,
  };
}

/** A run whose notes, result and changes only count keys, tokens and services. */
export function withCountsOnly(run: RepairRun): RepairRun {
  let { why } = run;
  for (const { text, countsOnly } of run.steps.flatMap(it => it.notes))
    if (countsOnly) why = why?.replace(text, () => countsOnly);
  return {
    ...run,
    ...(why && { why }),
    ...(run.changes && { changes: withoutNames(run.changes) }),
    steps: run.steps.map(step => ({
      ...step,
      notes: step.notes.map(({ countsOnly, ...note }) => ({
        ...note,
        text: countsOnly ?? note.text,
      })),
    })),
  };
}
