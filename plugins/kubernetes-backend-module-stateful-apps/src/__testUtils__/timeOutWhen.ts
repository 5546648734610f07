import { setImmediate } from 'node:timers/promises';
import { eventually } from './eventually';

/** Unlike any other delay, so it identifies the request's timer. */
const TIMEOUT_MS = 29_999;

/**
 * Sends a request and fires its timeout once `isReached` holds. On a busy
 * machine, a short real timeout can expire before the request has arrived.
 */
export async function timeOutWhen<T>(
  isReached: () => boolean,
  send: (timeoutMs: number) => Promise<T>,
): Promise<T> {
  const timers = jest.spyOn(globalThis, 'setTimeout');
  try {
    const result = send(TIMEOUT_MS);
    await eventually(isReached);
    // Lets the gateway read what the scripted server has already sent.
    await setImmediate();
    const [expire] = timers.mock.calls.find(([, ms]) => ms === TIMEOUT_MS)!;
    expire();
    return await result;
  } finally {
    timers.mockRestore();
  }
}
