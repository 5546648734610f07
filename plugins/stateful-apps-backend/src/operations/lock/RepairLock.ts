import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
import { RepairRun } from '@stateful-apps/backstage-plugin-common';
import { RepairGateway } from '@stateful-apps/backstage-plugin-node';
import { randomUUID } from 'node:crypto';
import { Clock } from '../../lib/clock';
import {
  LockLostError,
  OpenRepair,
  RepairHold,
  RepairJournal,
} from '../journal/RepairJournal';
import { ClusterLease, LEASE_SECONDS } from './ClusterLease';

const BEAT_MS = 3_000;

/** After this long without a heartbeat, another replica may take over. */
export const LOCK_TIMEOUT_MS = 15_000;

/**
 * A holder that cannot record a heartbeat for this long stops, well before a
 * takeover.
 */
const OWN_MS = 10_000;

const RENEW_MS = (LEASE_SECONDS * 1000) / 3;

/**
 * A holder that cannot renew the Lease for this long stops, well before it
 * expires.
 */
const RENEWED_MS = 2 * RENEW_MS;

/**
 * The lock on one repair: its journal row and the app's Lease, under one
 * fencing token. Sends heartbeats while it is held.
 */
export class RepairLock {
  readonly #lost = new AbortController();
  #hold: RepairHold;
  #seenAt: number;
  #renewedAt: number;
  #cancelBeat = () => {};
  #hasLease = false;
  #isRenewing = false;
  #isEnded = false;

  private constructor(
    private readonly options: {
      hold: RepairHold;
      lease: ClusterLease;
      journal: RepairJournal;
      clock: Clock;
      logger: LoggerService;
    },
  ) {
    this.#hold = options.hold;
    this.#seenAt = options.clock.elapsed();
    this.#renewedAt = this.#seenAt;
    this.#beatLater();
  }

  /** @returns `undefined` if another replica took the repair first. */
  static async take(options: {
    seen: OpenRepair;
    journal: RepairJournal;
    gateway: RepairGateway;
    clock: Clock;
    logger: LoggerService;
  }): Promise<RepairLock | undefined> {
    const { seen, journal } = options;
    const hold = await journal.take(seen, randomUUID());
    const lease = new ClusterLease({ ...options, ref: seen.ref });
    return hold && new RepairLock({ ...options, hold, lease });
  }

  get hold(): RepairHold {
    return this.#hold;
  }

  /** Aborted when the lock is lost. */
  get signal(): AbortSignal {
    return this.#lost.signal;
  }

  /**
   * Confirms the journal row and the Lease, and acquires the Lease on first
   * use. Call it before changing anything.
   *
   * @throws LockLostError, or Error while another Backstage instance is
   * repairing the app.
   */
  async check(): Promise<void> {
    const { lease, clock } = this.options;
    if (!this.#hasLease) {
      this.#hold = await lease.take(this.#hold, this.signal);
      this.#hasLease = true;
      this.#renewedAt = clock.elapsed();
    }
    await this.confirm();
    await lease.check(this.#hold);
  }

  /** @throws LockLostError */
  async confirm(): Promise<void> {
    this.signal.throwIfAborted();
    const at = this.options.clock.elapsed();
    await this.options.journal.beat(this.#hold);
    // A late response must not revive a lock that was given up meanwhile.
    this.signal.throwIfAborted();
    this.#seenAt = Math.max(this.#seenAt, at);
  }

  /** Notes in the cluster that the run has ended. Never rejects. */
  async recordEnd(run: RepairRun): Promise<void> {
    await this.options.lease
      .recordEnd(run)
      .catch(error =>
        this.options.logger.warn(
          `Cannot record the end of repair ${run.id} on its Lease`,
          toError(error),
        ),
      );
  }

  /**
   * Stops the heartbeats and releases the Lease. With `free`, also clears the
   * holder in the journal.
   */
  async end({ free }: { free: boolean }): Promise<void> {
    const { journal, lease, logger } = this.options;
    this.#isEnded = true;
    this.#cancelBeat();
    const ends = [
      ...(free ? [() => journal.release(this.#hold)] : []),
      ...(this.#hasLease ? [() => lease.release(this.#hold)] : []),
    ];
    for (const end of ends) {
      await end().catch(error => {
        // The lock expires anyway.
        const { id } = this.#hold;
        logger.debug(`Cannot release the lock of repair ${id}`, toError(error));
      });
    }
  }

  #beatLater(): void {
    this.#cancelBeat = this.options.clock.after(BEAT_MS, () => this.#beat());
  }

  /**
   * Does not await: a hanging database or API server never responds, and other
   * replicas take over regardless.
   */
  #beat(): void {
    void this.#renew();
    void this.#heartbeat();
    if (!this.signal.aborted && !this.#isEnded) this.#beatLater();
  }

  /** A failure is retried with the next heartbeat. */
  async #heartbeat(): Promise<void> {
    if (this.options.clock.elapsed() - this.#seenAt > OWN_MS) {
      const { id } = this.#hold;
      const why = `The lock of repair ${id} could not be confirmed for ${OWN_MS} ms.`;
      this.#lost.abort(new LockLostError(why));
      return;
    }
    try {
      await this.confirm();
    } catch (error) {
      if (error instanceof LockLostError) this.#lost.abort(error);
    }
  }

  /** A failure is retried with the next heartbeat. */
  async #renew(): Promise<void> {
    const now = this.options.clock.elapsed();
    const age = now - this.#renewedAt;
    if (!this.#hasLease || age <= RENEW_MS) return;
    if (age > RENEWED_MS) {
      const { id } = this.#hold;
      const why = `The Lease of repair ${id} could not be renewed for ${RENEWED_MS} ms.`;
      this.#lost.abort(new LockLostError(why));
    }
    if (this.#isRenewing || this.signal.aborted) return;
    this.#isRenewing = true;
    try {
      await this.options.lease.renew(this.#hold);
      this.#renewedAt = now;
    } catch (error) {
      if (error instanceof LockLostError) this.#lost.abort(error);
    } finally {
      this.#isRenewing = false;
    }
  }
}
