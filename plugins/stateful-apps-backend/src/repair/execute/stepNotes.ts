import { RepairNote } from '@stateful-apps/backstage-plugin-common';

/**
 * Adds a note unless it repeats the last one. An obstacle keeps one note and
 * its first time, because its text can differ with every attempt.
 */
export function withNote(notes: RepairNote[], note: RepairNote): RepairNote[] {
  const last = notes.at(-1);
  if (!last || last.code !== note.code) return [...notes, note];
  if (last.text === note.text) return notes;
  return note.code === 'obstacle'
    ? [...notes.slice(0, -1), { ...note, at: last.at }]
    : [...notes, note];
}

/** Ends the obstacle that a step waited for, if there is one. */
export function withoutObstacle(notes: RepairNote[], at: string): RepairNote[] {
  return notes.at(-1)?.code === 'obstacle'
    ? [...notes, { at, text: 'The obstacle is no longer reported.' }]
    : notes;
}
