import { TYPICAL_DURATIONS } from '../typicalDurations';
import { hasQuorum } from '../raft/hasQuorum';
import { RaftState } from '../raft/Raft';
import { RaftServer } from '../raft/RaftServer';

const [CLEAN_UP] = TYPICAL_DURATIONS.cleanUp;

function isDue({ votesAt }: RaftServer, at: number): boolean {
  return votesAt !== undefined && votesAt <= at;
}

/** What is due at an instant: voters that return need nobody, all else needs a leader. */
function turn(raft: RaftState, at: number): RaftServer[] {
  const vote = ({ ordinal }: RaftServer): RaftServer => ({
    ordinal,
    voter: true,
    alive: true,
  });
  let next = raft.servers.map(server =>
    server.voter && isDue(server, at) ? vote(server) : server,
  );
  if (!hasQuorum({ ...raft, servers: next })) return next;
  next = next.map(server => (isDue(server, at) ? vote(server) : server));
  for (const server of next) {
    if (server.lostAt === undefined || server.lostAt + CLEAN_UP > at) continue;
    const rest = next.filter(each => each !== server);
    const voters = rest.filter(each => each.voter);
    if (voters.length >= raft.minQuorum) next = rest;
  }
  return next;
}

/** Lets time pass: servers return, join and are removed. `Infinity` is until nothing happens any more. @internal */
export function advance(raft: RaftState, to: number): RaftState {
  const instants = raft.servers
    .flatMap(({ votesAt, lostAt }) => [
      votesAt,
      lostAt !== undefined ? lostAt + CLEAN_UP : undefined,
    ])
    .filter((at): at is number => at !== undefined && at <= to)
    .sort((a, b) => a - b);
  let next = raft;
  for (const instant of instants) {
    const at = Math.max(instant, next.at);
    next = { ...next, at, servers: turn(next, at) };
  }
  return { ...next, at: to === Infinity ? next.at : Math.max(to, next.at) };
}
