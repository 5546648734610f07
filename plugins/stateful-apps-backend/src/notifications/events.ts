import { LoggerService } from '@backstage/backend-plugin-api';
import { EventsService } from '@backstage/plugin-events-node';
import {
  AppRef,
  stringifyAppRef,
  TimelineEntry,
} from '@stateful-apps/backstage-plugin-common';
import {
  VERDICT_TOPIC,
  VerdictEvent,
} from '@stateful-apps/backstage-plugin-node';
import { TimelineRecorder } from '../history/timeline/TimelineRecorder';
import { AppStore } from '../status/AppStore';

/**
 * Publishes each status change once: only the replica that first stores it in
 * the timeline publishes it. Returns a function that stops publishing.
 */
export function publishVerdicts(options: {
  timeline: TimelineRecorder;
  apps: AppStore;
  events: EventsService;
  logger: LoggerService;
}): () => void {
  const { timeline, apps, events, logger } = options;
  return timeline.subscribe(async ({ ref, entries }) => {
    for (const entry of entries) {
      const eventPayload = eventOf(ref, entry, apps);
      if (!eventPayload) continue;
      try {
        await events.publish({ topic: VERDICT_TOPIC, eventPayload });
      } catch (error) {
        logger.warn(
          `Cannot publish the status change of ${stringifyAppRef(ref)}.`,
          error as Error,
        );
      }
    }
  });
}

function eventOf(
  app: AppRef,
  { at, was, state, reason, sentence }: TimelineEntry,
  apps: AppStore,
): VerdictEvent | undefined {
  // An app's first status is not a change.
  if (!state || !was) return undefined;
  const view = apps.get(app)?.view;
  const isPresent = view?.verdict.reason === reason;
  return {
    app,
    entityRefs: view?.entityRefs ?? [],
    at,
    was,
    state,
    reason,
    sentence,
    ...(isPresent && view.verdict.next && { next: view.verdict.next }),
  };
}
