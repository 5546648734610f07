import { TYPICAL_DURATIONS } from '../typicalDurations';
import { RaftState } from './Raft';
import { RaftServer } from './RaftServer';

const [START] = TYPICAL_DURATIONS.start;
const [, VOTE] = TYPICAL_DURATIONS.vote;
const [, REJOIN] = TYPICAL_DURATIONS.rejoin;
const [, RETURN] = TYPICAL_DURATIONS.return;

/**
 * New pods of servers. One that has its data is still the server that it was;
 * one that is empty is a new server, and the one before it never comes back.
 *
 * @internal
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
