/** Consul's errors for a request that cannot be forwarded to the leader. */
export const leaderErrors = {
  noServers: 'No known Consul servers',
  none: 'No cluster leader',
  /** Raft knows the leader, but gossip does not list it. */
  notTracked: 'Raft leader not found in server lookup mapping',
} as const;
