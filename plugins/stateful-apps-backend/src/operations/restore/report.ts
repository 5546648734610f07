import { RepairNote } from '@stateful-apps/backstage-plugin-common';
import {
  cleanText,
  listSome,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Leftovers } from '@stateful-apps/engine/operations';
import { hash } from 'node:crypto';
import { ActionContext } from '../actions/ActionContext';
import { notesOf } from '../journal/restricted';

/** Formats records as their number, and for some readers also their names. */
export type Count = (names: readonly string[]) => string;

/**
 * Adds a note whose names only users who may restore or download can read.
 *
 * @returns the text without names, for a step's result or error.
 */
export async function noteWithNames(
  context: ActionContext,
  write: (count: Count) => string,
  code?: RepairNote['code'],
): Promise<string> {
  const text = write(names => `${names.length}`);
  const withNames = write(names =>
    names.length > 0
      ? `${names.length} (${listSome(names.map(it => cleanText(it, 300)))})`
      : '0',
  );
  await context.note(text, {
    ...(code && { code }),
    ...(withNames !== text && { restricted: { text: withNames } }),
  });
  return text;
}

/** Stands for a session in the journal, because its ID lets anyone release its locks. */
export function sessionDigest(id: string): string {
  return hash('sha256', id, 'base64').slice(0, 16);
}

/** What was known just before the restore; `undefined` if the cluster could not be compared then. */
export function leftoversOf({ run }: ActionContext): Leftovers | undefined {
  return notesOf(run).findLast(({ code }) => code === 'restore-sent')
    ?.restricted?.leftovers;
}
