import { TimelineEntry } from '@stateful-apps/backstage-plugin-common';
import { nextTimeline, TimelineMarks } from '@stateful-apps/engine/history';
import {
  assessApp,
  FixtureName,
  loadFixture,
} from '@stateful-apps/engine/testUtils';

/** The backend's timeline for a sequence of fixtures, newest first. */
export function recordedTimeline(...names: FixtureName[]): TimelineEntry[] {
  let marks: TimelineMarks = new Map();
  const entries = names.flatMap(name => {
    const inputs = loadFixture(name);
    const next = nextTimeline(marks, inputs, assessApp(inputs, 1));
    marks = next.marks;
    return next.changes.map(({ entry }) => entry);
  });
  return entries.reverse();
}
