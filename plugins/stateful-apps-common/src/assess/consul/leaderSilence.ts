import { THRESHOLDS } from '../thresholds';
import { ServerView } from './ServerView.part';

/** Milliseconds for which a follower has not heard its leader, where that is too long. @internal */
export function leaderSilence({ probe }: ServerView): number | undefined {
  const contact = probe.raft?.lastContactMs ?? 0;
  return probe.raft?.state === 'Follower' && contact > THRESHOLDS.leaderContact
    ? contact
    : undefined;
}
