import { waitFor } from '../lib/waitFor.mjs';
import { waitForAnswer } from '../lib/waitForAnswer.mjs';

/**
 * Waits until the backend is ready and the app responds, for as long as their
 * processes live.
 *
 * @param {{ appUrl: string, backendUrl: string }} urls
 * @param {Promise<never>} failure - Rejects when a process stops or crashes.
 * @returns {Promise<void>}
 */
export async function waitUntilReady({ appUrl, backendUrl }, failure) {
  const polling = new AbortController();
  const { signal } = polling;
  const readiness = `${backendUrl}/.backstage/health/v1/readiness`;
  try {
    await Promise.race([
      failure,
      waitFor({
        [`the backend (${readiness})`]: waitForAnswer(readiness, signal),
        [`the app (${appUrl})`]: waitForAnswer(appUrl, signal),
      }),
    ]);
  } finally {
    // Polls that continue would keep this process from exiting.
    polling.abort();
  }
}
