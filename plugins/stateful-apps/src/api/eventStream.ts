import { createParser } from 'eventsource-parser';

/** Checks the fields that all stream messages have. Readers ignore unknown message types. */
function isStreamMessage(
  value: unknown,
): value is { type: string; revision: number } {
  if (typeof value !== 'object' || value === null) return false;
  const { type, revision } = value as Record<string, unknown>;
  return typeof type === 'string' && typeof revision === 'number';
}

/** Size limit of one event. A view of 50 replicas is about a tenth of it. */
const MAX_EVENT_LENGTH = 2_000_000;

/**
 * Parses the server-sent events of a response as JSON. Rejects if an event is
 * not JSON or exceeds the size limit.
 */
async function* readEventStream(response: Response): AsyncGenerator<unknown> {
  if (!response.body) {
    throw new Error(`The event stream of ${response.url} has no body`);
  }
  const received: string[] = [];
  const parser = createParser({ onEvent: event => received.push(event.data) });
  const reader = response.body.getReader();
  const decoder = new TextDecoder();
  let unfinished = 0;
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return;
      parser.feed(decoder.decode(value, { stream: true }));
      unfinished = received.length ? 0 : unfinished + value.byteLength;
      if (unfinished > MAX_EVENT_LENGTH) {
        throw new Error(
          `The event stream of ${response.url} sent an event of more than ${MAX_EVENT_LENGTH} bytes`,
        );
      }
      for (const data of received.splice(0)) yield JSON.parse(data);
    }
  } finally {
    // Not awaited: the caller has stopped reading and does not need the result.
    reader.cancel().catch(() => undefined);
  }
}

/** The messages of an event stream. Rejects at the first invalid message. */
export async function* readMessages(
  response: Response,
): AsyncGenerator<unknown> {
  for await (const message of readEventStream(response)) {
    if (!isStreamMessage(message)) {
      throw new Error(
        `The event stream of ${response.url} sent an invalid message`,
      );
    }
    yield message;
  }
}
