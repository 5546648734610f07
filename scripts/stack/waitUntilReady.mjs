import { once } from 'node:events';
import { Problem } from '../lib/Problem.mjs';
import { waitFor } from '../lib/waitFor.mjs';
import { waitForAnswer } from '../lib/waitForAnswer.mjs';

/** @param {import('node:events').EventEmitter} backend */
async function crashOf(backend) {
  await once(backend, 'crash');
  throw new Problem(
    'The backend could not start. See the output above. If it shows no error, check that the host has free memory.',
  );
}

/**
 * Waits until the backend is ready and the app responds, for as long as their
 * processes live. A later crash is not fatal: the backend restarts on the next
 * code change.
 *
 * @param {{ appUrl: string, backendUrl: string }} urls
 * @param {import('node:events').EventEmitter} backend - From `startBackend`.
 * @param {Promise<never>} ended - From `whileRunning`.
 * @returns {Promise<void>}
 */
export async function waitUntilReady({ appUrl, backendUrl }, backend, ended) {
  const polling = new AbortController();
  const { signal } = polling;
  const readiness = `${backendUrl}/.backstage/health/v1/readiness`;
  try {
    await Promise.race([
      ended,
      crashOf(backend),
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
