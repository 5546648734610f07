import { AssessContext, IdentitySlot } from '../context';
import { advertisedHost } from '../observed/addresses';
import { THRESHOLDS } from '../thresholds';
import { RosterEntry } from './RosterEntry';
import { leaderSilence, ServerView } from './serverView';

/**
 * After this time, no server still lists a killed server as alive. It is twice
 * the gossip delay, because the kubelet gives a pod a moment, a response can be
 * seconds old, and the clocks of backend replicas differ.
 */
export const FAILURE_DETECTION_MS = 2 * THRESHOLDS.gossip;

/**
 * When the replica's most recent pod ended, whether or not it was replaced.
 * Earlier pods do not count: with a PVC, the same server ran in each of them.
 */
export function lastEndOf(
  { inputs }: AssessContext,
  { ordinal, pod }: IdentitySlot,
): string | undefined {
  if (!pod) return inputs.incarnations?.[ordinal]?.goneAt;
  const replaced = inputs.history.find(({ to }) => to.podUid === pod.uid);
  return replaced?.from.goneAt ?? replaced?.at;
}

/**
 * Whether a server is still running without its pod. A force-deleted pod stops
 * only when its kubelet learns of the deletion.
 */
export function outlivesPod(
  context: AssessContext,
  views: readonly ServerView[],
  { gossip, words }: RosterEntry,
  slot: IdentitySlot,
): boolean {
  const endedAt = lastEndOf(context, slot);
  if (!endedAt || gossip.status !== 'alive') return false;
  const since = Date.parse(endedAt) + FAILURE_DETECTION_MS;
  return views.some(view => {
    const observation = words.get(view.slot.ordinal);
    return (
      observation?.status === 'alive' &&
      observation.at > since &&
      // At the current pod's address, it is the successor that responds.
      observation.address !== slot.pod?.podIP &&
      views.every(other => advertisedHost(other) !== observation.address) &&
      // A partitioned or recently hung server reports outdated gossip.
      Boolean(view.probe.leader) &&
      leaderSilence(view) === undefined
    );
  });
}
