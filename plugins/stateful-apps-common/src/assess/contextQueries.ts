import { wholeSeconds } from '../lib/format';
import { ContainerFacts, IdentityView, ResourceName } from '../model';
import { AssessContext, IdentitySlot } from './context';

/** Whether objects of a resource are known, be it from the last time they could be read. @internal */
export function hasData(
  context: AssessContext,
  resource: ResourceName,
): boolean {
  const state = context.freshness.get(resource)?.state;
  return state === 'live' || state === 'stale';
}

/** Whether what is known of a resource is how it is now. @internal */
export function isLive(
  context: AssessContext,
  resource: ResourceName,
): boolean {
  return context.freshness.get(resource)?.state === 'live';
}

/** The identity of an ordinal, also of one that was removed when fewer were wanted. @internal */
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

/** The container that runs the app's server in the present pod of an identity. @internal */
export function serverContainer(
  { set }: AssessContext,
  { pod }: IdentitySlot,
): ContainerFacts | undefined {
  const name = set.app.endpoint?.container;
  return pod?.containers.find(item => item.name === name);
}

/** Milliseconds from an instant to the assessment; `undefined` for no instant, 0 for one that lies ahead. @internal */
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
 * Since when something has been said of the app or of an identity: since the
 * view before if that said the same, else since now.
 *
 * @param reasons - that count as the same.
 * @param ordinal - of the identity; left out for the app.
 * @internal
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

/** Why a resource is not known, as the end of a sentence. @internal */
export function unknownReason(
  context: AssessContext,
  resource: ResourceName,
): string {
  const freshness = context.freshness.get(resource);
  switch (freshness?.state) {
    case 'forbidden':
      return `permission denied: cannot ${
        freshness.missingVerb ?? 'list'
      } ${resource}`;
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
