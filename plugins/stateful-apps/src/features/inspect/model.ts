import { EventsContentProps } from '@backstage/plugin-kubernetes-react';
import { visibleText } from '../../model/text';

type Events = EventsContentProps['events'];

function madeAt({ metadata }: Events[number]): number {
  return Date.parse(metadata.creationTimestamp ?? '') || 0;
}

function versionOf({ metadata }: Events[number]): number {
  return Number(metadata.resourceVersion) || 0;
}

/** Events as they may be shown, the newest first. The API server lists them by name. */
export function eventsModel(events: Events): Events {
  // Their type is a class, of which only the fields are read.
  const shown = events.map(event => ({
    ...event,
    reason: visibleText(event.reason ?? ''),
    message: visibleText(event.message ?? ''),
  })) as Events;
  // Instants are whole seconds, and a pod starts within one or two.
  return shown.sort(
    (a, b) => madeAt(b) - madeAt(a) || versionOf(b) - versionOf(a),
  );
}
