import {
  createServiceFactory,
  createServiceRef,
  LoggerService,
} from '@backstage/backend-plugin-api';
import {
  AppRef,
  stringifyAppRef,
  TimelineEntry,
} from '@stateful-apps/backstage-plugin-common';
import {
  VERDICT_TOPIC,
  VerdictEvent,
} from '@stateful-apps/backstage-plugin-node';
import { AppStore } from '../state/AppStore';
import { TimelineRecorder } from '../timeline/TimelineRecorder';

/** What is used of Backstage's events service. */
interface EventsService {
  publish(event: { topic: string; eventPayload: unknown }): Promise<void>;
}

/**
 * Backstage's events service. Services are found by their id, so that this is
 * the one of `@backstage/plugin-events-node`, and a backend that has none works
 * as well.
 */
export const eventsServiceRef = createServiceRef<EventsService>({
  id: 'events.service',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: {},
      factory: () => ({ publish: async () => {} }),
    }),
});

/**
 * Publishes each change of a verdict: by the replica that was the first to keep
 * it in the timeline, so once. The answer ends it.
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
          `That ${stringifyAppRef(ref)} is judged anew could not be published.`,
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
  // The first verdict on an app is no change.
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
