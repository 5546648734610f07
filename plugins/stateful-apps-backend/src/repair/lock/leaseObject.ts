import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { RepairObjectRef } from '@stateful-apps/backstage-plugin-node';
import { RepairHold } from '../journal/RepairJournal';

/** How long a Lease holds after its last renewal. */
export const LEASE_SECONDS = 60;

/** What is read of a Lease. */
export interface LeaseState {
  resourceVersion?: string;
  /** The repair that holds it. */
  holder?: string;
  /** Its `leaseTransitions`: they stay when the repair has ended. */
  fence: number;
}

/** The Lease that all repairs of one app take. */
export function leaseRef({
  cluster,
  namespace,
  name,
}: AppRef): RepairObjectRef {
  const resource = 'leases';
  return { cluster, resource, namespace, name: `${name}-repair` };
}

export function readLease(object: unknown): LeaseState {
  const { metadata, spec } = (object ?? {}) as {
    metadata?: { resourceVersion?: unknown };
    spec?: { holderIdentity?: unknown; leaseTransitions?: unknown };
  };
  const { holderIdentity, leaseTransitions } = spec ?? {};
  const version = metadata?.resourceVersion;
  return {
    ...(typeof version === 'string' && { resourceVersion: version }),
    ...(typeof holderIdentity === 'string' && { holder: holderIdentity }),
    fence: Number.isSafeInteger(leaseTransitions)
      ? Number(leaseTransitions)
      : 0,
  };
}

/** The `spec` of a Lease that a repair holds, from now on. */
export function heldSpec({ id, fence }: RepairHold, now: number): object {
  // Leases have microseconds.
  const instant = new Date(now).toISOString().replace('Z', '000Z');
  return {
    holderIdentity: id,
    leaseTransitions: fence,
    leaseDurationSeconds: LEASE_SECONDS,
    acquireTime: instant,
    renewTime: instant,
  };
}
