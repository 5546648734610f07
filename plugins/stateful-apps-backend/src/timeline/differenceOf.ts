import { TimelineMarks } from '@stateful-apps/backstage-plugin-common';

/** Marks that differ, with their later values; without one where they are gone. */
export function diffMarks(
  before: TimelineMarks,
  after: TimelineMarks,
): Map<string, string | undefined> {
  const difference = new Map<string, string | undefined>();
  for (const [mark, value] of after) {
    if (before.get(mark) !== value) difference.set(mark, value);
  }
  for (const mark of before.keys()) {
    if (!after.has(mark)) difference.set(mark, undefined);
  }
  return difference;
}
