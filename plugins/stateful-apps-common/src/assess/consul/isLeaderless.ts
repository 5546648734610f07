import { ServerView } from './ServerView.part';

/** Whether a server has no leader: by its word on it, by its vote for itself, or as it has heard none since its start. @internal */
export function isLeaderless({ probe: { leader, raft } }: ServerView): boolean {
  if (leader === '' || raft?.state === 'Candidate') return true;
  return (
    leader === undefined &&
    raft?.state === 'Follower' &&
    raft.lastContactMs === undefined
  );
}
