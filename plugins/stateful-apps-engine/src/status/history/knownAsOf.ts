import { ResourceFreshness, ResourceName } from '../../common';
import { THRESHOLDS } from '../thresholds';

/** The resources that every view requires. */
const ESSENTIAL: ReadonlySet<ResourceName> = new Set(['statefulsets', 'pods']);

/**
 * The time up to which a cluster's data is known to be current. This is `now`
 * while the StatefulSet and pod watches are open and the API server responds;
 * otherwise, the older of their last confirmations.
 *
 * While the API server responds, an open watch is assumed to have delivered all
 * changes. A single stream can still die silently. That shows after 90 s
 * without an event or bookmark, and marks the watch stale since its last
 * message. A shorter silence means nothing, because bookmarks can be a minute
 * or more apart.
 *
 * All timestamps are ISO 8601 and from the same clock.
 *
 * @param now - the current time.
 * @param answeredAt - when the API server last responded; omit it if the server
 * is not polled.
 */
export function knownAsOf(
  freshness: readonly ResourceFreshness[],
  now: string,
  answeredAt = now,
): string {
  const instant = Date.parse(now);
  const answered = answeredAt === now ? instant : Date.parse(answeredAt);
  let oldest = instant;
  for (const item of freshness) {
    if (!ESSENTIAL.has(item.resource)) continue;
    const proof = lastProof(item, instant, answered);
    if (proof < oldest) oldest = proof;
  }
  return oldest === instant ? now : new Date(oldest).toISOString();
}

function lastProof(
  { state, since }: ResourceFreshness,
  now: number,
  answered: number,
): number {
  if (state === 'stale') return Date.parse(since);
  // A resource that was never read has no data that could be old.
  if (state === 'loading' || state === 'failed' || state === 'forbidden') {
    return now;
  }
  if (now - answered <= THRESHOLDS.proofAge) return now;
  const proof = Math.max(Date.parse(since), answered);
  return now - proof > THRESHOLDS.proofAge ? proof : now;
}
