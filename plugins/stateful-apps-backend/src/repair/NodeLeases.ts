import {
  AppInputs,
  cleanText,
  NodeLeaseFacts,
  nodesToHear,
  RepairRequest,
} from '@stateful-apps/backstage-plugin-common';
import { Gateway, GatewayError } from '@stateful-apps/backstage-plugin-node';
import { z } from 'zod';
import { Clock } from '../lib/clock';

/** What a kubelet's Lease tells. */
interface Renewal {
  /** When the API server took the last renewal, ISO 8601. */
  renewedAt: string;
  /** For how long a renewal is good. */
  durationMs: number;
  /** How far the clock of the node is ahead of the API server's. */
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
 * Reads when a Lease was renewed. Its `renewTime` is by the clock of the node,
 * which may be minutes off; the API server notes by its own when that field was
 * last changed.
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
  /** When it was read for the first and for the last time, by our own clock. */
  first: number;
  last: number;
  resumedAt?: string;
}

/**
 * Reads the Leases of the few nodes that a plan for a lost quorum rests on, each
 * time that one is made: to watch those of a whole cluster would be one event a
 * node and ten seconds.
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

  /** The same inputs, with the Leases that a plan for this request has to know. */
  async addTo(inputs: AppInputs, request: RepairRequest): Promise<AppInputs> {
    if (request.repair !== 'quorum') return inputs;
    const { cluster } = inputs.ref;
    const nodes = nodesToHear(inputs);
    const nodeLeases = await Promise.all(
      nodes.map(node => this.#read(cluster, node)),
    );
    return { ...inputs, nodeLeases };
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
      return { node, unknown: whyUnread(node, error) };
    }
  }

  /** A kubelet that was silent for longer than its Lease lasts was cut off, and has yet to hear what it missed. */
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

function whyUnread(node: string, error: unknown): string {
  if (error instanceof GatewayError && error.reason === 'forbidden') {
    return `permission to read the Lease of ${node} is denied (missing verb get on leases in namespace kube-node-lease: apply docs/rbac/read.yaml)`;
  }
  const why = error instanceof Error ? error.message : String(error);
  const told = cleanText(why, MAX_MESSAGE_LENGTH).replace(/\.$/, '');
  return `the Lease of ${node} cannot be read: ${told}`;
}
