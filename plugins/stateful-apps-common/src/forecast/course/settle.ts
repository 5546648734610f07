import { advance } from '../consul/raftEvents';
import { hasQuorum } from '../raft/hasQuorum';
import { quorumOf } from '../raft/quorumOf';
import { TYPICAL_DURATIONS } from '../typicalDurations';
import { Simulation } from '../simulation/Simulation';

/** Lets time pass until nothing changes any more by itself. @internal */
export function settle(course: Simulation): void {
  const { raft } = course;
  if (!raft) return;
  const before = quorumOf(raft).view;
  const later = advance(raft, Infinity);
  const after = quorumOf(later).view;
  course.raft = later;
  const isSame =
    before.voters === after.voters && before.aliveVoters === after.aliveVoters;
  if (isSame) return;
  const { voters, aliveVoters } = after;
  const returns = raft.servers.some(
    server => server.voter && server.votesAt !== undefined,
  );
  const seconds = Math.max(later.at - raft.at, 1);
  course.addStep(
    {
      sentence:
        aliveVoters === voters && hasQuorum(later)
          ? `All ${voters} servers vote.`
          : `${aliveVoters} of ${voters} voters are there.`,
      // The figures that time passes by are the greatest of their ranges.
      seconds: returns
        ? [...TYPICAL_DURATIONS.return]
        : [Math.ceil(seconds / 2), Math.ceil(seconds)],
    },
    [],
  );
}
