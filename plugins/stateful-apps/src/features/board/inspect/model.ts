import { EventsContentProps } from '@backstage/plugin-kubernetes-react';
import { visibleText } from '../../../model/text';

type Events = EventsContentProps['events'];

function createdAt({ metadata }: Events[number]): number {
  return Date.parse(metadata.creationTimestamp ?? '') || 0;
}

function versionOf({ metadata }: Events[number]): number {
  return Number(metadata.resourceVersion) || 0;
}

/**
 * Events with escaped text, newest first. The API server sorts them by name.
 */
export function eventsModel(events: Events): Events {
  // The event type is a class, but only its fields are read.
  const shown = events.map(event => ({
    ...event,
    reason: visibleText(event.reason ?? ''),
    message: visibleText(event.message ?? ''),
  })) as Events;
  // Timestamps have whole seconds and a pod starts within one or two, so break
  // ties by resourceVersion.
  return shown.sort(
    (a, b) => createdAt(b) - createdAt(a) || versionOf(b) - versionOf(a),
  );
}
