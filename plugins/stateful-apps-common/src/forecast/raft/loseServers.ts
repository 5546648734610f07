import { RaftState } from './Raft';

/** Servers that end without leaving: they still count as voters. @internal */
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
