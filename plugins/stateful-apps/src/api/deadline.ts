import { pauseStreams } from './StreamSlots';
import { RequestOptions } from './StatefulAppsApi';

const LIMIT_SECONDS = 20;
const STALL_MS = 10_000;

/**
 * A request may be waiting for a connection that a stream holds, while that
 * stream keeps the page "live". So a stalled request pauses the streams: it can
 * then start, or else the polling that replaces them fails visibly.
 */
export async function pauseStreamsIfStalled<T>(answer: Promise<T>): Promise<T> {
  const timer = setTimeout(pauseStreams, STALL_MS);
  try {
    return await answer;
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Fails a request for a status if the backend hangs. The page would otherwise
 * keep its last answer, with no sign that it is old.
 */
export async function withDeadline<T>(
  options: RequestOptions | undefined,
  send: (options: RequestOptions) => Promise<T>,
): Promise<T> {
  const deadline = new AbortController();
  const timer = setTimeout(() => deadline.abort(), LIMIT_SECONDS * 1000);
  const signals = [deadline.signal, options?.signal ?? []].flat();
  try {
    return await send({ signal: AbortSignal.any(signals) });
  } catch (error) {
    if (!deadline.signal.aborted) throw error;
    throw new Error(`The backend did not respond within ${LIMIT_SECONDS} s.`);
  } finally {
    clearTimeout(timer);
  }
}
