import { EventFacts, Evidence, wholeSeconds } from '../common';

export const VALUE_LENGTH = 200;

/** One piece of evidence, with its value truncated. */
export function evidence(
  object: string,
  field: string,
  value: unknown,
  at?: string,
): Evidence {
  const text = String(value);
  return {
    object,
    field,
    value:
      text.length > VALUE_LENGTH ? `${text.slice(0, VALUE_LENGTH - 1)}…` : text,
    ...(at && { at: wholeSeconds(at) }),
  };
}

/** An event's message as one piece of evidence. */
export function eventEvidence(event: EventFacts): Evidence {
  const { name, message, lastTimestamp } = event;
  return evidence(`Event/${name}`, 'message', message, lastTimestamp);
}
