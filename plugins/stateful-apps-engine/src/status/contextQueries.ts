import {
  ContainerFacts,
  IdentityView,
  ResourceName,
  wholeSeconds,
} from '../common';
import { AssessContext, IdentitySlot } from './context';

/** Whether a resource has data, even if it is stale. */
export function hasData(
  context: AssessContext,
  resource: ResourceName,
): boolean {
  const state = context.freshness.get(resource)?.state;
  return state === 'live' || state === 'stale';
}

/** Whether the data of a resource is current. */
export function isLive(
  context: AssessContext,
  resource: ResourceName,
): boolean {
  return context.freshness.get(resource)?.state === 'live';
}

/** The replica at an ordinal, even if it was scaled away. */
export function identityAt(
  { set, slots }: AssessContext,
  ordinal: number,
): IdentitySlot {
  return (
    slots.find(slot => slot.ordinal === ordinal) ?? {
      ordinal,
      name: `${set.name}-${ordinal}`,
      role: 'condemned',
    }
  );
}

/** The container that runs the app's server in a replica's current pod. */
export function serverContainer(
  { set }: AssessContext,
  { pod }: IdentitySlot,
): ContainerFacts | undefined {
  const name = set.app.endpoint?.container;
  return pod?.containers.find(item => item.name === name);
}

/**
 * Milliseconds from a timestamp to the assessment. `undefined` without a
 * timestamp; 0 for a future one.
 */
export function timeSince(
  context: AssessContext,
  instant: string | undefined,
): number | undefined {
  if (instant === undefined) return undefined;
  const time = context.now - Date.parse(instant);
  return Number.isNaN(time) ? undefined : Math.max(time, 0);
}

type Seen = Pick<IdentityView, 'reason' | 'since'>;

/**
 * Since when the app or a replica has had one of these reasons: from the
 * previous view if it matches, else now.
 *
 * @param reasons - the reasons that count as the same.
 * @param ordinal - of the replica; omit it for the app.
 */
export function seenSince(
  { inputs }: AssessContext,
  reasons: readonly string[],
  ordinal?: number,
): string {
  const { previous, now } = inputs;
  const last: Seen | undefined =
    ordinal === undefined
      ? previous?.verdict
      : previous?.identities.find(item => item.ordinal === ordinal);
  return last?.since !== undefined && reasons.includes(last.reason)
    ? last.since
    : wholeSeconds(now);
}

/** Why a resource is unknown, as a lower-case clause without a full stop. */
export function unknownReason(
  context: AssessContext,
  resource: ResourceName,
): string {
  const freshness = context.freshness.get(resource);
  switch (freshness?.state) {
    case 'forbidden':
      return `permission denied: cannot ${freshness.missingVerb ?? 'list'} ${resource}`;
    case 'partial':
      return `some ${resource} cannot be read`;
    case 'stale':
      return `the watch on ${resource} has been stale since ${freshness.since}`;
    case 'failed':
      return `${resource} could not be read`;
    default:
      return `${resource} have not been read yet`;
  }
}
