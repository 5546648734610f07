import { TYPICAL_DURATIONS } from '../typicalDurations';
import { advance } from '../consul/raftEvents';
import { hasQuorum } from './hasQuorum';
import { loseServers } from './loseServers';
import { RaftState } from './Raft';

const [, LEAVE] = TYPICAL_DURATIONS.leave;

/** @internal */
export interface Leaving {
  raft: RaftState;
  /**
   * - `left`: the others have taken them out of raft.
   * - `narrowly`: as `left`, but only because another server became a voter in the same seconds.
   * - `lost`: there was no quorum of others to do it.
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
 * Servers that leave: the others take them out of raft, and the quorum is
 * counted without them (consul#5947). The last voter has nobody who would.
 *
 * @internal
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
