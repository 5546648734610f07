import {
  AppRef,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  GatewayError,
  RepairGateway,
} from '@stateful-apps/backstage-plugin-node';
import { Clock } from '../../clock/Clock';
import { sleep } from '../../lib/clock';
import { LockLostError } from '../journal/OvertakenError';
import { RepairHold, RepairJournal } from '../journal/RepairJournal';
import {
  heldSpec,
  LEASE_SECONDS,
  leaseRef,
  LeaseState,
  readLease,
} from './leaseObject';

const POLL_INTERVAL_MS = 2_000;

/**
 * A Lease beside the app. It keeps away another Backstage, whose database knows
 * nothing of ours, and remembers the highest fence whatever becomes of the
 * database.
 */
export class ClusterLease {
  readonly #ref: AppRef;
  readonly #gateway: RepairGateway;
  readonly #journal: RepairJournal;
  readonly #clock: Clock;

  constructor(options: {
    ref: AppRef;
    gateway: RepairGateway;
    journal: RepairJournal;
    clock: Clock;
  }) {
    this.#ref = options.ref;
    this.#gateway = options.gateway;
    this.#journal = options.journal;
    this.#clock = options.clock;
  }

  /**
   * @returns the hold, with a higher fence where the Lease knows one.
   * @throws Error while another Backstage repairs the app.
   */
  async take(hold: RepairHold, signal: AbortSignal): Promise<RepairHold> {
    for (;;) {
      const lease = await this.#read();
      if (lease) await this.#requireFree(hold, lease, signal);
      const held =
        lease && lease.fence >= hold.fence
          ? await this.#journal.raise(hold, lease.fence + 1)
          : hold;
      try {
        await this.#write(held, lease);
        return held;
      } catch (error) {
        if (!isConflict(error)) throw error;
      }
      signal.throwIfAborted();
    }
  }

  /** @throws OvertakenError where somebody else has taken it. */
  async check({ id, fence }: RepairHold): Promise<LeaseState> {
    const lease = await this.#read();
    if (lease?.holder === id && lease.fence === fence) return lease;
    throw new LockLostError(
      `Lease ${this.#name()} is not held by repair ${id} with fencing number ${fence} any more.`,
    );
  }

  /**
   * Shows others that the repair goes on.
   *
   * @throws OvertakenError where somebody else has taken it.
   */
  async renew(hold: RepairHold): Promise<void> {
    const { resourceVersion } = await this.check(hold);
    const { renewTime } = heldSpec(hold, this.#clock.now()) as any;
    await this.#gateway.patchObject(leaseRef(this.#ref), {
      metadata: { resourceVersion },
      spec: { renewTime },
    });
  }

  /** The next one need not wait. */
  async release(hold: RepairHold): Promise<void> {
    const lease = await this.#read();
    if (lease?.holder !== hold.id || lease.fence !== hold.fence) return;
    const { resourceVersion } = lease;
    await this.#gateway.patchObject(leaseRef(this.#ref), {
      metadata: { resourceVersion },
      spec: { holderIdentity: null },
    });
  }

  /** Others are watched by our own clock: theirs may be wrong. */
  async #requireFree(
    { id }: RepairHold,
    seen: LeaseState,
    signal: AbortSignal,
  ): Promise<void> {
    const { holder } = seen;
    if (!holder || holder === id) return;
    // One at a time runs of ours: an earlier one has ended.
    if (await this.#journal.find(this.#ref, holder)) return;
    const since = this.#clock.elapsed();
    while (this.#clock.elapsed() - since < LEASE_SECONDS * 1000) {
      await sleep(this.#clock, POLL_INTERVAL_MS, signal);
      signal.throwIfAborted();
      const now = await this.#read();
      if (!now?.holder) return;
      if (now.resourceVersion !== seen.resourceVersion) {
        throw new Error(
          `Another Backstage repairs ${stringifyAppRef(
            this.#ref,
          )} at this moment: it holds Lease ${this.#name()}. Follow its repair there.`,
        );
      }
    }
  }

  async #write(hold: RepairHold, lease: LeaseState | undefined): Promise<void> {
    const ref = leaseRef(this.#ref);
    const spec = heldSpec(hold, this.#clock.now());
    if (lease) {
      const { resourceVersion } = lease;
      await this.#gateway.patchObject(ref, {
        metadata: { resourceVersion },
        spec,
      });
      return;
    }
    const { namespace, name } = ref;
    await this.#gateway.createObject(ref, {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { namespace, name },
      spec,
    });
  }

  async #read(): Promise<LeaseState | undefined> {
    const object = await this.#gateway.getObject(leaseRef(this.#ref));
    return object === undefined ? undefined : readLease(object);
  }

  #name(): string {
    const { namespace, name } = leaseRef(this.#ref);
    return `${namespace}/${name}`;
  }
}

function isConflict(error: unknown): boolean {
  return error instanceof GatewayError && error.reason === 'conflict';
}
