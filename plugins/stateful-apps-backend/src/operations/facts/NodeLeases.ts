import {
  AppInputs,
  cleanText,
  connectCommand,
  NodeLeaseFacts,
} from '@stateful-apps/backstage-plugin-common/internal';
import { Gateway, GatewayError } from '@stateful-apps/backstage-plugin-node';
import { nodesToHear } from '@stateful-apps/engine/operations';
import { z } from 'zod';
import { Clock } from '../../lib/clock';

/** The last renewal of a kubelet's Lease. */
interface Renewal {
  /** When the API server accepted it, ISO 8601. */
  renewedAt: string;
  /** How long a renewal is valid. */
  durationMs: number;
  /** How far the node's clock is ahead of the API server's. */
  aheadMs: number;
}

const leaseSchema = z.object({
  metadata: z.object({
    managedFields: z.array(
      z.object({
        time: z.iso.datetime({ offset: true }).optional(),
        fieldsV1: z
          .object({ 'f:spec': z.record(z.string(), z.unknown()).optional() })
          .optional(),
      }),
    ),
  }),
  spec: z.object({
    leaseDurationSeconds: z.number().positive(),
    renewTime: z.iso.datetime({ offset: true }),
  }),
});

/**
 * `renewTime` comes from the node's clock, which can be minutes off.
 * `managedFields` has the time at which the API server saw that field change.
 */
function parseRenewal(lease: unknown): Renewal | undefined {
  const { data } = leaseSchema.safeParse(lease);
  const renewedAt = data?.metadata.managedFields.find(
    ({ fieldsV1 }) => fieldsV1?.['f:spec']?.['f:renewTime'],
  )?.time;
  if (!data || !renewedAt) return undefined;
  const { leaseDurationSeconds, renewTime } = data.spec;
  return {
    renewedAt,
    durationMs: leaseDurationSeconds * 1000,
    aheadMs: Date.parse(renewTime) - Date.parse(renewedAt),
  };
}

const MAX_MESSAGE_LENGTH = 300;

interface Seen {
  renewedAt: string;
  /** When this renewal was first and last read, by the backend's clock. */
  first: number;
  last: number;
  resumedAt?: string;
}

/**
 * Reads the Leases of the nodes that a quorum repair depends on, for each plan.
 * Watching all Leases would cost one event per node every ten seconds.
 */
export class NodeLeases {
  readonly #gateway: Pick<Gateway, 'nodeLease'>;
  readonly #clock: Pick<Clock, 'elapsed'>;
  readonly #seen = new Map<string, Seen>();

  constructor(options: {
    gateway: Pick<Gateway, 'nodeLease'>;
    clock: Pick<Clock, 'elapsed'>;
  }) {
    this.#gateway = options.gateway;
    this.#clock = options.clock;
  }

  read(inputs: AppInputs): Promise<NodeLeaseFacts[]> {
    return Promise.all(
      nodesToHear(inputs).map(node => this.#read(inputs.ref.cluster, node)),
    );
  }

  /** Never rejects: a Lease that cannot be read proves nothing. */
  async #read(cluster: string, node: string): Promise<NodeLeaseFacts> {
    try {
      const renewal = parseRenewal(
        await this.#gateway.nodeLease(cluster, node),
      );
      if (!renewal) {
        const unknown = `no Lease in kube-node-lease shows the last heartbeat of ${node}`;
        return { node, unknown };
      }
      const { renewedAt, resumedAt } = this.#remember(
        `${cluster} ${node}`,
        renewal,
      );
      const { aheadMs } = renewal;
      return { node, renewedAt, aheadMs, ...(resumedAt && { resumedAt }) };
    } catch (error) {
      return { node, unknown: whyUnread(cluster, node, error) };
    }
  }

  /**
   * A kubelet that was silent for longer than its Lease was cut off, and needs
   * time to catch up.
   */
  #remember(key: string, { renewedAt, durationMs }: Renewal): Seen {
    const now = this.#clock.elapsed();
    const before = this.#seen.get(key);
    let seen: Seen = { renewedAt, first: now, last: now };
    if (before?.renewedAt === renewedAt) {
      seen = { ...before, last: now };
    } else if (before) {
      const wasSilent = before.last - before.first >= durationMs;
      seen.resumedAt = wasSilent ? renewedAt : before.resumedAt;
    }
    this.#seen.set(key, seen);
    return seen;
  }
}

function whyUnread(cluster: string, node: string, error: unknown): string {
  if (error instanceof GatewayError && error.reason === 'forbidden') {
    return `permission to read the Lease of ${node} is denied (missing verb get on leases in namespace kube-node-lease: run "${connectCommand({ cluster })}")`;
  }
  const why = error instanceof Error ? error.message : String(error);
  const detail = cleanText(why, MAX_MESSAGE_LENGTH).replace(/\.$/, '');
  return `the Lease of ${node} cannot be read: ${detail}`;
}
