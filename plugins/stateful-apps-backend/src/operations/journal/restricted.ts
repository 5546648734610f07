import {
  RepairNote,
  RepairRun,
  RestoreChanges,
} from '@stateful-apps/backstage-plugin-common';
import {
  HIDDEN_NAME,
  Selection,
  withCountsOnly,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Leftovers } from '@stateful-apps/engine/operations';

/**
 * A note as the journal stores it. Its `text`, and so a run's `why`, reaches
 * the timeline, notifications and the audit log, so it only counts keys,
 * tokens, locks and services. Their names are kept apart.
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

/** Whether a request, or an action, restores selected keys. */
export function selectsKeys(it: object): it is Selection {
  return 'backup' in it && ('keys' in it || 'prefix' in it);
}

/** A run as the API returns it. Only `withoutSelection` hides the keys that its request names. */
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
    showsNames && restricted?.text
      ? { ...note, text: restricted.text, countsOnly: note.text }
      : note;
  const presented = {
    ...run,
    ...(why && { why }),
    steps: run.steps.map(step => ({ ...step, notes: step.notes.map(present) })),
  };
  return showsNames ? presented : withCountsOnly(presented);
}

/** Hides the selected keys in a run's request and actions, and omits the suggestions that repeat them. */
export function withoutSelection({ next, ...run }: RepairRun): RepairRun {
  const hide = <T extends object>(it: T): T =>
    selectsKeys(it)
      ? {
          ...it,
          keys: it.keys?.map(() => HIDDEN_NAME),
          prefix: it.prefix && HIDDEN_NAME,
        }
      : it;
  const steps = run.plan.steps.map(it =>
    it.action ? { ...it, action: hide(it.action) } : it,
  );
  return {
    ...run,
    request: hide(run.request),
    plan: { ...run.plan, steps },
    ...(next && !next.some(selectsKeys) && { next }),
  };
}
