import { AppInputs, AppView, PodFacts } from '../common';
import { setTrack, verdictTrack } from './appTracks';
import { claimTrack } from './claimTrack';
import {
  leaderTrack,
  memberTrack,
  nodeIdTrack,
  restoreTrack,
  voterTrack,
} from './consul/tracks';
import { cordonTrack, nodeTrack, placeTrack } from './nodeTracks';
import { podTrack, primaryTrack, restartTrack } from './podTracks';
import { Observation, TimelineChange, TimelineMarks, Track } from './Track';

/**
 * All tracks. Causes come before their effects, which orders entries that have
 * the same timestamp.
 */
const TRACKS: readonly Track[] = [
  setTrack,
  nodeTrack,
  cordonTrack,
  podTrack,
  placeTrack,
  restartTrack,
  claimTrack,
  memberTrack,
  nodeIdTrack,
  voterTrack,
  leaderTrack,
  restoreTrack,
  primaryTrack,
  verdictTrack,
];

/** What one observation adds to the timeline. */
export interface NextTimeline {
  /**
   * Pass this to the next call. It is the same object as before if nothing
   * changed.
   */
  marks: TimelineMarks;
  /** The new entries, causes first. */
  changes: TimelineChange[];
}

/**
 * Derives timeline entries from consecutive observations of an app. A value
 * that is currently unknown counts as unchanged. A first observation creates no
 * entries except for the status, which begins every timeline.
 *
 * @param previous - The marks from the previous call; initially empty.
 * @param inputs - The observation.
 * @param view - The assessment of that observation.
 */
export function nextTimeline(
  previous: TimelineMarks,
  inputs: AppInputs,
  view: AppView,
): NextTimeline {
  if (inputs.isProbePending) return { marks: previous, changes: [] };
  const now: Observation = { inputs, view, pods: podsByOrdinal(inputs) };
  const marks = new Map(previous);
  const changes = TRACKS.flatMap(track => follow(track, marks, now));
  return { marks: isSame(previous, marks) ? previous : marks, changes };
}

/** Updates the marks of one track, and returns its new entries. */
function follow(
  track: Track,
  marks: Map<string, string>,
  now: Observation,
): TimelineChange[] {
  const prefix = `${track.name} `;
  const seen = track.read(now, subject => marks.get(prefix + subject));
  if (!seen) return [];
  const isFirst = !marks.has(track.name);
  marks.set(track.name, '');

  const subjects = new Set(seen.keys());
  for (const mark of marks.keys()) {
    if (mark.startsWith(prefix)) subjects.add(mark.slice(prefix.length));
  }
  const changes: TimelineChange[] = [];
  for (const subject of subjects) {
    const mark = prefix + subject;
    const from = marks.get(mark);
    const to = seen.has(subject) ? (seen.get(subject) ?? from) : undefined;
    if (from === to) continue;
    if (to === undefined) marks.delete(mark);
    else marks.set(mark, to);
    if (isFirst && !track.tellsFirst) continue;
    const draft = track.describe({ subject, from, to }, now, seen);
    if (!draft) continue;
    const entry = { at: now.inputs.now, ...draft };
    changes.push({ mark, ...(to !== undefined && { value: to }), entry });
  }
  return changes;
}

function podsByOrdinal(inputs: AppInputs): Map<number, PodFacts> {
  const { name, uid } = inputs.statefulSet;
  const pods = new Map<number, PodFacts>();
  for (const pod of inputs.pods) {
    if (pod.ordinal === undefined) continue;
    // While a StatefulSet is recreated, its running pods have no owner.
    const isOrphan = !pod.owner && pod.name === `${name}-${pod.ordinal}`;
    if (!isOrphan && pod.owner?.uid !== uid) continue;
    pods.set(pod.ordinal, pod);
  }
  return pods;
}

function isSame(a: TimelineMarks, b: TimelineMarks): boolean {
  if (a.size !== b.size) return false;
  for (const [mark, value] of b) if (a.get(mark) !== value) return false;
  return true;
}
