import { AssessContext } from '../context/AssessContext';
import { formerIdentity } from './formerServers';
import { FAILURE_DETECTION_MS, lastEndOf } from './outlivesPod';
import { RosterEntry } from './RosterEntry';
import { ServerView } from './ServerView.part';

/**
 * Whether a server still led well after all of these voters were lost. A Raft
 * leader without a majority steps down within seconds, so some of the voters
 * do answer it, whatever their pods and gossip suggest.
 *
 * @internal
 */
export function keptLeadershipWithout(
  context: AssessContext,
  leader: ServerView | undefined,
  lost: readonly RosterEntry[],
): boolean {
  if (leader?.probe.raft?.state !== 'Leader') return false;
  const at = Date.parse(leader.probe.at);
  return lost.every(entry => {
    // Gossip takes longer to declare a failure than a leader takes to step down.
    if (entry.words.get(leader.slot.ordinal)?.status === 'failed') return true;
    const slot = entry.slot ? undefined : formerIdentity(context, entry);
    const endedAt = slot && lastEndOf(context, slot);
    return Boolean(endedAt && at - Date.parse(endedAt) > FAILURE_DETECTION_MS);
  });
}
