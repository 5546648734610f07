import { TYPICAL_DURATIONS } from '../../common';
import { hasQuorum, RaftServer, RaftState } from './raftState';

const [CLEAN_UP] = TYPICAL_DURATIONS.cleanUp;

function isDue({ votesAt }: RaftServer, at: number): boolean {
  return votesAt !== undefined && votesAt <= at;
}

/**
 * Applies the events due at a time. A voter can return without a leader;
 * everything else needs one.
 */
function applyDueEvents(raft: RaftState, at: number): RaftServer[] {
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

/**
 * Advances time: servers return, join and are removed. `Infinity` runs until
 * nothing changes.
 */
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
    next = { ...next, at, servers: applyDueEvents(next, at) };
  }
  return { ...next, at: to === Infinity ? next.at : Math.max(to, next.at) };
}

/** Servers stop without leaving, so they still count as voters. */
export function loseServers(
  raft: RaftState,
  ordinals: readonly number[],
): RaftState {
  return {
    ...raft,
    servers: raft.servers
      .filter(
        ({ ordinal, voter }) =>
          voter || ordinal === undefined || !ordinals.includes(ordinal),
      )
      .map(server =>
        server.ordinal !== undefined && ordinals.includes(server.ordinal)
          ? {
              ordinal: server.ordinal,
              voter: true,
              alive: false,
              lostAt: raft.at,
            }
          : server,
      ),
  };
}

const [, LEAVE] = TYPICAL_DURATIONS.leave;

export interface Leaving {
  raft: RaftState;
  /**
   * - `left`: the servers were removed from Raft.
   * - `narrowly`: as `left`, but only because another server became a voter
   * just in time.
   * - `lost`: there was no quorum to remove them.
   */
  how: 'left' | 'narrowly' | 'lost';
}

function without(raft: RaftState, ordinals: readonly number[]): RaftState {
  const servers = raft.servers.filter(
    ({ ordinal }) => ordinal === undefined || !ordinals.includes(ordinal),
  );
  return { ...raft, servers };
}

/**
 * Servers leave gracefully: they are removed from Raft, and the quorum shrinks
 * (consul#5947). The last voter cannot leave.
 */
export function leaveServers(
  raft: RaftState,
  ordinals: readonly number[],
): Leaving {
  const rest = without(raft, ordinals);
  if (hasQuorum(raft) && hasQuorum(rest)) return { raft: rest, how: 'left' };
  const later = advance(raft, raft.at + LEAVE);
  const laterRest = without(later, ordinals);
  return hasQuorum(later) && hasQuorum(laterRest)
    ? { raft: { ...laterRest, at: raft.at }, how: 'narrowly' }
    : { raft: loseServers(raft, ordinals), how: 'lost' };
}

const [START] = TYPICAL_DURATIONS.start;
const [, VOTE] = TYPICAL_DURATIONS.vote;
const [, REJOIN] = TYPICAL_DURATIONS.rejoin;
const [, RETURN] = TYPICAL_DURATIONS.return;

/**
 * Starts new server pods. A pod with data is the same Raft peer as before. An
 * empty pod is a new peer, and the old peer never returns.
 */
export function startServers(
  raft: RaftState,
  ordinals: readonly number[],
  keepData: boolean,
): RaftState {
  const runs = raft.at + START;
  const started = ordinals.flatMap((ordinal): RaftServer[] => {
    const before = raft.servers.find(server => server.ordinal === ordinal);
    if (!before) {
      return [{ ordinal, voter: false, alive: true, votesAt: runs + VOTE }];
    }
    const { lostAt, voter } = before;
    if (keepData) {
      return [{ ordinal, voter, alive: !voter, votesAt: runs + RETURN }];
    }
    return [
      { voter, alive: false, lostAt: lostAt ?? raft.at },
      { ordinal, voter: false, alive: true, votesAt: runs + REJOIN },
    ];
  });
  const others = raft.servers.filter(
    ({ ordinal }) => ordinal === undefined || !ordinals.includes(ordinal),
  );
  return { ...raft, servers: [...others, ...started] };
}
