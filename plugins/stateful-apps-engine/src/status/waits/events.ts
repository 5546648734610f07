import { cleanText, EventFacts, Evidence } from '../../common';
import { evidence, VALUE_LENGTH } from '../evidence';

/** When an event was last reported, in milliseconds. */
export function lastSeen({ lastTimestamp = '' }: EventFacts): number {
  return Date.parse(lastTimestamp) || 0;
}

/** When the first of these events was first reported, in milliseconds. */
export function firstSeen(events: readonly EventFacts[]): number {
  return Math.min(
    ...events.map(
      it =>
        Date.parse(it.firstTimestamp ?? it.creationTimestamp ?? '') ||
        lastSeen(it),
    ),
  );
}

/** The newest event. Timestamps have whole seconds, in which a warning answers an attempt. */
export function newest(events: readonly EventFacts[]): EventFacts | undefined {
  const rank = (it: EventFacts) => lastSeen(it) + Number(it.type === 'Warning');
  return [...events].sort((a, b) => rank(a) - rank(b)).at(-1);
}

/** The PVC that a message of the scheduler reports as missing. */
export function missingClaimIn(message: string): string | undefined {
  return /persistentvolumeclaim "([^"]+)" not found/.exec(message)?.[1];
}

const QUOTE_LENGTH = 240;
const GRPC_PREFIX = /^.*rpc error: code = \w+ desc = (?=\S)/;
/** Such as the encoded details that AWS adds after the cause. */
const OPAQUE = /[\w+=-]{100,}/g;

/** The end of a storage driver's message, where its cause is. */
export function quoteDriver(message: string): string {
  const text = message.replace(GRPC_PREFIX, '').replace(OPAQUE, '…');
  if (text.length <= QUOTE_LENGTH) return text;
  const end = text.slice(1 - QUOTE_LENGTH).replace(/^\S{0,40} /, '');
  return cleanText(`…${end}`, QUOTE_LENGTH);
}

/** An event's whole message, in as many pieces as the length of a value requires. */
export function messageEvidence(event: EventFacts): Evidence[] {
  const pieces = [''];
  for (const character of event.message) {
    if (pieces.at(-1)!.length + character.length > VALUE_LENGTH)
      pieces.push('');
    pieces[pieces.length - 1] += character;
  }
  return pieces.map((piece, index) =>
    evidence(
      `Event/${event.name}`,
      index === 0 ? 'message' : `message, part ${index + 1}`,
      piece,
      event.lastTimestamp,
    ),
  );
}
