import { LoggerService } from '@backstage/backend-plugin-api';
import { toError } from '@backstage/errors';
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

/** After this time without a beat others may take a repair over. */
export const LOCK_TIMEOUT_MS = 15_000;

/** Whoever could not show for this long that it lives does nothing more, well before others begin. */
const OWN_MS = 10_000;

const RENEW_MS = (LEASE_SECONDS * 1000) / 3;

/** Whoever could not renew the Lease for this long does nothing more, well before it runs out for others. */
const RENEWED_MS = 2 * RENEW_MS;

/**
 * The right to work on one repair: its row in the journal and the Lease beside
 * the app, under one fencing number. It is shown to be alive while it is held.
 */
export class RepairLock {
  readonly #lost = new AbortController();
  readonly #journal: RepairJournal;
  readonly #lease: ClusterLease;
  readonly #clock: Clock;
  readonly #logger: LoggerService;
  #hold: RepairHold;
  #seenAt: number;
  #renewedAt: number;
  #cancelBeat = () => {};
  #hasLease = false;
  #isRenewing = false;
  #isEnded = false;

  private constructor(options: {
    hold: RepairHold;
    lease: ClusterLease;
    journal: RepairJournal;
    clock: Clock;
    logger: LoggerService;
  }) {
    this.#hold = options.hold;
    this.#lease = options.lease;
    this.#journal = options.journal;
    this.#clock = options.clock;
    this.#logger = options.logger;
    this.#seenAt = options.clock.elapsed();
    this.#renewedAt = this.#seenAt;
    this.#beatLater();
  }

  /** @returns `undefined` where another replica was faster. */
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

  /** Aborted once it is lost. */
  get signal(): AbortSignal {
    return this.#lost.signal;
  }

  /**
   * Reads both again; the Lease is taken when it is first needed. Nothing may be
   * changed before.
   *
   * @throws OvertakenError, and Error while another Backstage repairs the app.
   */
  async check(): Promise<void> {
    if (!this.#hasLease) {
      this.#hold = await this.#lease.take(this.#hold, this.signal);
      this.#hasLease = true;
      this.#renewedAt = this.#clock.elapsed();
    }
    await this.confirm();
    await this.#lease.check(this.#hold);
  }

  /** @throws OvertakenError */
  async confirm(): Promise<void> {
    this.signal.throwIfAborted();
    const at = this.#clock.elapsed();
    await this.#journal.beat(this.#hold);
    // What was given up meanwhile is not taken again by a late answer.
    this.signal.throwIfAborted();
    this.#seenAt = Math.max(this.#seenAt, at);
  }

  /** Stops showing that it lives; the row says so at once where `free` is set. */
  async end({ free }: { free: boolean }): Promise<void> {
    this.#isEnded = true;
    this.#cancelBeat();
    const ends = [
      ...(free ? [() => this.#journal.release(this.#hold)] : []),
      ...(this.#hasLease ? [() => this.#lease.release(this.#hold)] : []),
    ];
    for (const end of ends) {
      await end().catch(error => {
        // It runs out by itself.
        const { id } = this.#hold;
        this.#logger.debug(
          `Cannot release the lock of repair ${id}`,
          toError(error),
        );
      });
    }
  }

  #beatLater(): void {
    this.#cancelBeat = this.#clock.after(BEAT_MS, () => this.#beat());
  }

  /** Waits for no answer: a database or an API server that hangs gives none, and others take over all the same. */
  #beat(): void {
    void this.#renew();
    void this.#show();
    if (!this.signal.aborted && !this.#isEnded) this.#beatLater();
  }

  /** What fails is tried again with the next beat. */
  async #show(): Promise<void> {
    if (this.#clock.elapsed() - this.#seenAt > OWN_MS) {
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

  /** What fails is tried again with the next beat. */
  async #renew(): Promise<void> {
    const now = this.#clock.elapsed();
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
      await this.#lease.renew(this.#hold);
      this.#renewedAt = now;
    } catch (error) {
      if (error instanceof LockLostError) this.#lost.abort(error);
    } finally {
      this.#isRenewing = false;
    }
  }
}
