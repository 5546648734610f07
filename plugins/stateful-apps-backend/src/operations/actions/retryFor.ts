import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import {
  isPeerChangeRefusal,
  PEER_CHANGE_MS,
  PEER_CHANGE_NOTE,
} from '../../gateway/snapshotRefusal';
import { sleep } from '../../lib/clock';
import { LockLostError } from '../journal/RepairJournal';
import { ActionContext } from './ActionContext';

const PAUSE_MS = 1_000;

/** The limit for a patch that is pinned to the version that was read, which status updates change often. */
export const PINNED_RETRY_MS = 15_000;

interface RetryOptions {
  pauseMs?: number;
  /** Selects the errors to retry. Default: all. */
  only?: (error: Error) => boolean;
}

/**
 * Retries until `limitMs` has passed, then throws the last error. Consul's
 * refusal of snapshots after a peer change is waited out, whatever the limit.
 */
export async function retryFor<T>(
  { clock, signal, note }: ActionContext,
  limitMs: number,
  attempt: () => Promise<T>,
  { pauseMs = PAUSE_MS, only }: RetryOptions = {},
): Promise<T> {
  const since = clock.elapsed();
  let refusedAt: number | undefined;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof LockLostError) throw error;
      if (only && !only(error as Error)) throw error;
      // A size limit refuses every attempt.
      if (error instanceof GatewayError && error.reason === 'too-large')
        throw error;
      let deadline = since + limitMs;
      if (isPeerChangeRefusal(error)) {
        if (refusedAt === undefined) await note(PEER_CHANGE_NOTE);
        refusedAt ??= clock.elapsed();
        deadline = Math.max(deadline, refusedAt + PEER_CHANGE_MS);
      }
      if (clock.elapsed() >= deadline) throw error;
    }
    await sleep(clock, pauseMs, signal);
  }
}
