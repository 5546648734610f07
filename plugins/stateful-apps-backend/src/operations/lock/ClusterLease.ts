import { CustomErrorBase } from '@backstage/errors';
import { AppRef, RepairRun } from '@stateful-apps/backstage-plugin-common';
import { formatAppName } from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayError,
  RepairGateway,
  RepairObjectRef,
} from '@stateful-apps/backstage-plugin-node';
import { leaseNameOf } from '@stateful-apps/engine/operations';
import { Clock, sleep } from '../../lib/clock';
import {
  LockLostError,
  RepairHold,
  RepairJournal,
} from '../journal/RepairJournal';

/** How long a Lease is valid after its last renewal. */
export const LEASE_SECONDS = 60;

/** On the Lease: the ID and the approval time of the last run that has ended. */
const ANNOTATION_ENDED = 'stateful-apps.io/ended';

/** The journal lists a run as running that the cluster knows to be over. */
export class OutdatedRunError extends CustomErrorBase {
  name = 'OutdatedRunError' as const;
}

interface LeaseState {
  ended?: string;
  resourceVersion?: string;
  /** The repair that holds it. */
  holder?: string;
  /** Stored as `leaseTransitions`, which remains after the repair has ended. */
  fence: number;
}

/** All repairs of one app share this Lease. */
function leaseRef({ cluster, namespace, name }: AppRef): RepairObjectRef {
  const resource = 'leases';
  return { cluster, resource, namespace, name: leaseNameOf(name) };
}

function readLease(object: unknown): LeaseState {
  const { metadata, spec } = (object ?? {}) as {
    metadata?: {
      resourceVersion?: unknown;
      annotations?: Record<string, string>;
    };
    spec?: { holderIdentity?: unknown; leaseTransitions?: unknown };
  };
  const { holderIdentity, leaseTransitions } = spec ?? {};
  const version = metadata?.resourceVersion;
  return {
    ...(typeof version === 'string' && { resourceVersion: version }),
    ...(typeof holderIdentity === 'string' && { holder: holderIdentity }),
    ended: metadata?.annotations?.[ANNOTATION_ENDED],
    fence: Number.isSafeInteger(leaseTransitions)
      ? Number(leaseTransitions)
      : 0,
  };
}

/** The `spec` of a Lease that a repair acquires now. */
function heldSpec({ id, fence }: RepairHold, now: number): object {
  // Lease timestamps have microsecond precision.
  const instant = new Date(now).toISOString().replace('Z', '000Z');
  return {
    holderIdentity: id,
    leaseTransitions: fence,
    leaseDurationSeconds: LEASE_SECONDS,
    acquireTime: instant,
    renewTime: instant,
  };
}

const POLL_INTERVAL_MS = 2_000;

/**
 * A Lease in the app's namespace. It locks out other Backstage instances, which
 * have their own databases, and keeps the highest fencing token even if the
 * database is lost.
 */
export class ClusterLease {
  constructor(
    private readonly options: {
      ref: AppRef;
      gateway: RepairGateway;
      journal: RepairJournal;
      clock: Clock;
    },
  ) {}

  /**
   * @returns the hold, with a raised fencing token if the Lease had reached the
   * hold's.
   * @throws Error while another Backstage instance is repairing the app,
   * and OutdatedRunError.
   */
  async take(hold: RepairHold, signal: AbortSignal): Promise<RepairHold> {
    for (;;) {
      const lease = await this.#read();
      if (lease?.ended) await this.#requireCurrent(hold, lease.ended);
      if (lease) await this.#requireFree(hold, lease, signal);
      const held =
        lease && lease.fence >= hold.fence
          ? await this.options.journal.raise(hold, lease.fence + 1)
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

  /** @throws LockLostError if another holder has taken the Lease. */
  async check({ id, fence }: RepairHold): Promise<LeaseState> {
    const lease = await this.#read();
    if (lease?.holder === id && lease.fence === fence) return lease;
    throw new LockLostError(
      `Repair ${id} no longer holds Lease ${this.#name()} with fencing token ${fence}.`,
    );
  }

  /** @throws LockLostError if another holder has taken the Lease. */
  async renew(hold: RepairHold): Promise<void> {
    const { clock, gateway, ref } = this.options;
    const { resourceVersion } = await this.check(hold);
    const { renewTime } = heldSpec(hold, clock.now()) as any;
    await gateway.patchObject(leaseRef(ref), {
      metadata: { resourceVersion },
      spec: { renewTime },
    });
  }

  /**
   * Clears the holder, so that the next repair need not wait for the Lease to
   * expire.
   */
  async release(hold: RepairHold): Promise<void> {
    const lease = await this.#read();
    if (lease?.holder !== hold.id || lease.fence !== hold.fence) return;
    const { resourceVersion } = lease;
    await this.options.gateway.patchObject(leaseRef(this.options.ref), {
      metadata: { resourceVersion },
      spec: { holderIdentity: null },
    });
  }

  /** A released Lease proves no end, because a backend that shuts down releases it too. */
  async recordEnd({ id, approvedAt }: RepairRun): Promise<void> {
    const lease = await this.#read();
    if (!lease || (lease.holder ?? id) !== id) return;
    const [, last = ''] = lease.ended?.split(' ') ?? [];
    if (!lease.holder && last > approvedAt) return;
    await this.options.gateway.patchObject(leaseRef(this.options.ref), {
      metadata: { annotations: { [ANNOTATION_ENDED]: `${id} ${approvedAt}` } },
    });
  }

  /** A database that was restored from a dump has forgotten the end of a run, and all later runs. */
  async #requireCurrent({ id }: RepairHold, ended: string): Promise<void> {
    const { journal, ref } = this.options;
    const [endedId, approvedAt] = ended.split(' ');
    if (endedId !== id) {
      // A run that this journal knows came earlier, whatever the clocks say.
      if (await journal.find(ref, endedId)) return;
      const run = await journal.find(ref, id);
      if (!run || !(Date.parse(approvedAt) > Date.parse(run.approvedAt)))
        return;
    }
    throw new OutdatedRunError(
      `Lease ${this.#name()} shows that ${endedId === id ? 'this' : 'a later'} operation has already ended, so nothing more was changed. If Backstage's database was restored, the steps shown here are outdated. Check the app's status.`,
    );
  }

  /**
   * Measures expiry with this process's clock, because the other holder's may
   * be wrong.
   */
  async #requireFree(
    { id }: RepairHold,
    seen: LeaseState,
    signal: AbortSignal,
  ): Promise<void> {
    const { journal, ref, clock } = this.options;
    const { holder } = seen;
    if (!holder || holder === id) return;
    // This database allows one running repair per app, so a holder that it
    // knows has ended.
    if (await journal.find(ref, holder)) return;
    const since = clock.elapsed();
    while (clock.elapsed() - since < LEASE_SECONDS * 1000) {
      await sleep(clock, POLL_INTERVAL_MS, signal);
      signal.throwIfAborted();
      const now = await this.#read();
      if (!now?.holder) return;
      if (now.resourceVersion !== seen.resourceVersion) {
        throw new Error(
          `Another Backstage instance is repairing ${formatAppName(ref)} and holds Lease ${this.#name()}. Follow the repair in that instance.`,
        );
      }
    }
  }

  async #write(hold: RepairHold, lease: LeaseState | undefined): Promise<void> {
    const { clock, gateway } = this.options;
    const ref = leaseRef(this.options.ref);
    const spec = heldSpec(hold, clock.now());
    if (lease) {
      const { resourceVersion } = lease;
      await gateway.patchObject(ref, {
        metadata: { resourceVersion },
        spec,
      });
      return;
    }
    const { namespace, name } = ref;
    await gateway.createObject(ref, {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { namespace, name },
      spec,
    });
  }

  async #read(): Promise<LeaseState | undefined> {
    const object = await this.options.gateway.getObject(
      leaseRef(this.options.ref),
    );
    return object === undefined ? undefined : readLease(object);
  }

  #name(): string {
    const { namespace, name } = leaseRef(this.options.ref);
    return `${namespace}/${name}`;
  }
}

function isConflict(error: unknown): boolean {
  return error instanceof GatewayError && error.reason === 'conflict';
}
