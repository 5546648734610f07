import {
  RepairNote,
  RepairRun,
  RestoreChanges,
} from '@stateful-apps/backstage-plugin-common';
import { withoutNames } from '@stateful-apps/engine/backups';
import { Leftovers } from '@stateful-apps/engine/operations';

/**
 * A note as the journal stores it. Its `text`, and so a run's `why`, reaches
 * the timeline, notifications and the audit log, so it only counts tokens,
 * locks and services. Their names are kept apart.
 */
export interface JournalNote extends RepairNote {
  restricted?: {
    /** The text with the names. */
    text?: string;
    changes?: RestoreChanges;
    /** With digests in place of the session IDs. */
    leftovers?: Leftovers;
    /** The free memory that the restore needs on each server. */
    memoryBytes?: number;
    /** What a restore of selected keys set out to do. */
    keyCounts?: { writes: number; deletes: number };
  };
}

/** The notes of all steps, oldest first. */
export function notesOf({ steps }: Pick<RepairRun, 'steps'>): JournalNote[] {
  return steps.flatMap(({ notes }) => notes);
}

/** A run as the API returns it. */
export function presentRun(run: RepairRun, showsNames: boolean): RepairRun {
  const named = new Map<string, string>();
  for (const { text, restricted } of notesOf(run)) {
    if (showsNames && restricted?.text) named.set(text, restricted.text);
  }
  let { why } = run;
  for (const [text, withNames] of named) {
    why = why?.replace(text, () => withNames);
  }
  const present = ({ restricted, ...note }: JournalNote): RepairNote =>
    showsNames && restricted?.text ? { ...note, text: restricted.text } : note;
  return {
    ...run,
    ...(why && { why }),
    ...(run.changes && !showsNames && { changes: withoutNames(run.changes) }),
    steps: run.steps.map(step => ({ ...step, notes: step.notes.map(present) })),
  };
}
