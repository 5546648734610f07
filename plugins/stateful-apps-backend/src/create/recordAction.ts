import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { Action, describeAction } from '@stateful-apps/engine/history';
import { callerOf } from '../auth/callers';
import { TimelineRecorder } from '../history/timeline/TimelineRecorder';
import { Clock, isoTime } from '../lib/clock';
import { CallOptions } from '../lib/http';

/** Adds a creation, change or deletion to the app's timeline, with the requesting user. */
export async function recordAction(
  { timeline, clock }: { timeline: TimelineRecorder; clock: Clock },
  { ref }: { ref: AppRef },
  action: Pick<Action, 'type' | 'result'>,
  { credentials }: CallOptions,
): Promise<void> {
  const initiator = callerOf(credentials);
  const entry = describeAction({ ...action, at: isoTime(clock), initiator });
  if (entry) await timeline.record(ref, entry);
}
