import { LoggerService } from '@backstage/backend-plugin-api';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import {
  AppInputs,
  RepairMove,
} from '@stateful-apps/backstage-plugin-common/internal';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { limitRetries } from '@stateful-apps/engine/operations';
import { Clock } from '../../lib/clock';
import { isObstacle, isOutcomeUnknown } from '../actions/errors';

/** Clients can be blocked meanwhile, so the pause stays short. */
const MAX_PAUSE_MS = 15_000;
const MAX_LOGGED = 20;

/** The pause before the next attempt. It grows with the time that attempts have been failing. */
export function backoffMs(failingMs: number): number {
  return Math.min(failingMs / 4, MAX_PAUSE_MS);
}

/**
 * Whether a failed step is tried again. A rollback outlasts a refusal to unblock
 * clients, unless blocking them failed too: that refusal may never end.
 */
export function isRetried(
  error: unknown,
  { plan, steps }: RepairRun,
  step: number,
  isRollback: boolean,
): boolean {
  if (isOutcomeUnknown(error)) return true;
  const types = plan.steps.map(it => it.action?.type);
  return (
    isRollback &&
    types[step] === 'release-clients' &&
    steps[types.indexOf('hold-clients')]?.outcome !== 'failed' &&
    isObstacle(error)
  );
}

/** The times of an unbroken series of failures. */
export interface FailureTimes {
  first: number;
  last: number;
}

/** Whether it is too early for the next attempt. */
export function isBackingOff(
  times: FailureTimes | undefined,
  now: number,
): boolean {
  return (
    times !== undefined &&
    now - times.last < backoffMs(times.last - times.first)
  );
}

/** Paces, limits and logs the failed attempts of one run. */
export class Retries {
  #failures?: FailureTimes & { step: number; error: Error };
  readonly #logged = new Set<string>();

  constructor(
    private readonly tools: { clock: Clock; logger: LoggerService },
  ) {}

  /** Records a failed attempt at the move that `limit` last returned. */
  fail(step: number, error: Error): void {
    const last = this.tools.clock.elapsed();
    this.#failures = {
      step,
      first: this.#failures?.first ?? last,
      last,
      error,
    };
  }

  /** The move, or the end of the run if the move has failed for too long. Another move starts afresh. */
  limit(
    run: RepairRun,
    move: RepairMove,
    inputs: AppInputs | undefined,
  ): RepairMove {
    const isChange = move.move === 'do' || move.move === 'take-back';
    if (!isChange || move.step !== this.#failures?.step) {
      this.#failures = undefined;
      return move;
    }
    const { first, last, error } = this.#failures;
    return limitRetries(run, move, {
      failingMs: last - first,
      message: error.message,
      isAppGone: !inputs && isRefusal(error),
      inputs,
    });
  }

  /** Whether the due move has to wait. */
  get isPausing(): boolean {
    return isBackingOff(this.#failures, this.tools.clock.elapsed());
  }

  /** Errors that differ only in numbers, such as a port or a request ID, count as one. */
  warnOnce(message: string, error: Error): void {
    const key = error.message.replace(/\w+/g, it => (/\d/.test(it) ? '' : it));
    if (this.#logged.has(key) || this.#logged.size >= MAX_LOGGED) return;
    this.#logged.add(key);
    this.tools.logger.warn(message, error);
  }
}

/** An expired token or an untrusted certificate says nothing about the app. */
function isRefusal(error: Error): boolean {
  return (
    error instanceof GatewayError &&
    ['forbidden', 'not-found'].includes(error.reason)
  );
}
