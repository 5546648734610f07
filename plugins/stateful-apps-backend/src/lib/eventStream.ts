import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { Response } from 'express';
import { TooManyOpenError } from './errors';
import { principalKey } from './http';

/**
 * A client that reads nothing for this long is disconnected. It can resume from
 * its revision.
 */
const STUCK_MS = 30_000;

/**
 * Sends messages as server-sent events until they end or the client
 * disconnects. It respects backpressure, so at most one message is buffered per
 * client.
 */
export async function sendEventStream(
  response: Response,
  messages: AsyncIterable<{ revision: number }>,
  signal: AbortSignal,
): Promise<void> {
  response.status(200).set({
    'Content-Type': 'text/event-stream; charset=utf-8',
    // Compression would hold messages back until it has enough of them.
    'Cache-Control': 'no-cache, no-transform',
    'X-Accel-Buffering': 'no',
    Connection: 'keep-alive',
  });
  response.flushHeaders();
  for await (const message of messages) {
    if (signal.aborted) break;
    const data = JSON.stringify(message);
    const sent = response.write(`id: ${message.revision}\ndata: ${data}\n\n`);
    flush(response);
    if (!sent) await drained(response, signal);
  }
  response.end();
}

/**
 * Aborts when the client disconnects or `ending` aborts. A server cannot shut
 * down while streams are open.
 */
export function untilClosed(
  response: Response,
  ending?: AbortSignal,
): AbortSignal {
  const closed = new AbortController();
  const close = () => {
    ending?.removeEventListener('abort', close);
    closed.abort();
  };
  ending?.addEventListener('abort', close);
  response.on('close', close);
  // The reader may have left while its credentials were checked.
  if (ending?.aborted || response.closed) close();
  return closed.signal;
}

/** Compression adds `flush` to responses. */
function flush(response: Response & { flush?: () => void }): void {
  response.flush?.();
}

async function drained(response: Response, signal: AbortSignal): Promise<void> {
  await new Promise<void>(resolve => {
    const timer = setTimeout(() => response.destroy(), STUCK_MS);
    const done = () => {
      clearTimeout(timer);
      response.off('drain', done);
      signal.removeEventListener('abort', done);
      resolve();
    };
    response.once('drain', done);
    signal.addEventListener('abort', done, { once: true });
  });
}

/**
 * Open streams per principal. All guests share one principal, so this must
 * suffice for a hundred users. A stream queues nothing and is cheap.
 */
const MAX_STREAMS = 256;

/** Counts the streams that each principal holds open. */
export class StreamSlots {
  readonly #taken = new Map<string, number>();

  /** Holds a slot while `run` runs. */
  async hold<T>(
    credentials: BackstageCredentials,
    run: () => Promise<T>,
  ): Promise<T> {
    const key = principalKey(credentials);
    const taken = this.#taken.get(key) ?? 0;
    if (taken >= MAX_STREAMS) {
      throw new TooManyOpenError(
        `Your account has reached the limit of ${MAX_STREAMS} open event streams. Close some browser tabs or, if the account is shared, sign in with your own.`,
      );
    }
    this.#taken.set(key, taken + 1);
    try {
      return await run();
    } finally {
      const left = (this.#taken.get(key) ?? 1) - 1;
      if (left > 0) this.#taken.set(key, left);
      else this.#taken.delete(key);
    }
  }
}
