import { RequestOptions } from './StatefulAppsApi';

const LIMIT_SECONDS = 20;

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
