import type { Recipients } from '../auth/OwnerCheck';

/** How often the recipients of an alert that nobody may have are resolved again. */
export const RECHECK_MS = 30_000;

/** `unsure`: the alert was accepted while the catalog did not respond to this plugin. */
export type Delivery = 'delivered' | 'nobody' | 'unsure';

/**
 * What to record for an alert, and whether to send it.
 *
 * @param earlier - Absent if the alert is new.
 * @returns `undefined` if nothing changes.
 */
export function nextDelivery(
  earlier: Delivery | undefined,
  reach: Recipients['reach'],
): { delivery: Delivery; sends: boolean } | undefined {
  if (reach === 'unknown')
    return earlier ? undefined : { delivery: 'unsure', sends: true };
  const delivery = reach === 'nobody' ? 'nobody' : 'delivered';
  if (earlier === 'delivered' || earlier === delivery) return undefined;
  // An unsure alert went to the owners, but not to the administrators.
  return {
    delivery,
    sends: earlier !== 'unsure' || reach === 'administrators',
  };
}

/**
 * The stored form of a sent alert. A delivered alert has no suffix, so that
 * those of earlier releases count as delivered. A timestamp with a suffix must
 * fit into 32 characters.
 */
export function withDelivery(told: string, delivery: Delivery): string {
  return delivery === 'delivered' ? told : `${told} ${delivery}`;
}

/** Reverses `withDelivery`. `pending` is set unless the alert was delivered. */
export function parseDelivery(stored: string | null | undefined): {
  told?: string;
  pending?: Delivery;
} {
  const [, told, pending] =
    /^(.+?)(?: (nobody|unsure))?$/.exec(stored ?? '') ?? [];
  return { told, pending: pending as Delivery | undefined };
}
