import { AssessContext, IdentitySlot } from '../context';
import { THRESHOLDS } from '../thresholds';
import { advertisedHost } from './addresses';
import { RosterEntry } from './roster';
import { leaderSilence, ServerView } from './serverView';

/**
 * After this time nobody calls a server alive that was killed with its pod. It
 * is twice what gossip takes: the kubelet gives a pod a moment, an answer may
 * be seconds old when it is noted, and replicas of the backend have clocks of
 * their own.
 *
 * @internal
 */
export const FAILURE_DETECTION_MS = 2 * THRESHOLDS.gossip;

/**
 * When the last pod of an identity went, be there another by now or not. The
 * ones before do not count: a server with a claim was itself in each of them.
 *
 * @internal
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
 * Whether a server runs on without its pod. One that is deleted by force ends
 * only once a kubelet hears of it.
 *
 * @internal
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
    const word = words.get(view.slot.ordinal);
    return (
      word?.status === 'alive' &&
      word.at > since &&
      // At the address of the present pod its successor answers.
      word.address !== slot.pod?.podIP &&
      views.every(other => advertisedHost(other) !== word.address) &&
      // One that is cut off, or hung itself, says what it knew before.
      Boolean(view.probe.leader) &&
      leaderSilence(view) === undefined
    );
  });
}
