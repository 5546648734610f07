/**
 * What one member said when it was asked. Each part is parsed and limited at
 * the edge; a part that could not be had says why instead.
 */

/** Why something could not be had from a member. @public */
export type ProbeErrorKind =
  | 'unreachable'
  | 'timeout'
  | 'refused'
  | 'unauthorized'
  | 'forbidden'
  | 'acl'
  | 'tls'
  | 'no-leader'
  | 'malformed'
  | 'too-large'
  | 'failed';

/** @public */
export interface ProbeError {
  kind: ProbeErrorKind;
  /** What was asked, for example `GET /v1/status/leader`. */
  endpoint: string;
  /** One sentence: what failed and what to do next. */
  message: string;
}

/** One line of `consul members`, as one agent sees it. @public */
export interface ConsulMemberFacts {
  name: string;
  address: string;
  port: number;
  status: 'alive' | 'leaving' | 'left' | 'failed' | 'none';
  /** Tag `role`: `consul` for servers, `node` for clients. */
  role: 'server' | 'client';
  /** Tag `id`. */
  nodeId?: string;
  build?: string;
  datacenter?: string;
}

/** One line of the raft configuration, as one server has it. @public */
export interface RaftServerFacts {
  nodeId: string;
  /** `(unknown)` where the server that was asked has no name for it. */
  node: string;
  /** `ip:port` of the raft transport. */
  address: string;
  voter: boolean;
  leader: boolean;
  /** Last log index that this server has, where the answer tells. */
  lastIndex?: number;
}

/** One server's line in autopilot's health. @public */
export interface AutopilotServerFacts {
  nodeId: string;
  healthy: boolean;
  voter: boolean;
  leader: boolean;
  /** Milliseconds since the leader's last contact; left out where it is unknown. */
  lastContactMs?: number;
  lastTerm?: number;
  lastIndex?: number;
  stableSince?: string;
}

/** Numbers from `agent/self`, `Stats.raft`. @public */
export interface RaftStatsFacts {
  state: 'Leader' | 'Follower' | 'Candidate' | 'Shutdown' | 'Unknown';
  term?: number;
  /** End of its log, also where a snapshot has taken the place of all entries. */
  lastLogIndex?: number;
  lastLogTerm?: number;
  commitIndex?: number;
  appliedIndex?: number;
  /** Last entry of its newest snapshot, 0 where it has none. */
  snapshotIndex?: number;
  numPeers?: number;
  /** Version of raft's protocol; before 3, `peers.json` has no ids. */
  protocolVersion?: number;
  /** Milliseconds; 0 on the leader, left out when never contacted. */
  lastContactMs?: number;
  /** `latest_configuration`, which a server reports even if it has had no leader since it started. */
  servers?: Array<Pick<RaftServerFacts, 'nodeId' | 'address' | 'voter'>>;
}

/**
 * The configuration that a Consul server runs with, wherever it was set. What
 * it does not tell is left out; no key or token is in it.
 *
 * @public
 */
export interface ConsulConfigFacts {
  dataDir?: string;
  /** Addresses that its APIs listen at, with blanks between them. */
  client?: string;
  /** -1 where it is not served. */
  httpPort?: number;
  /** The same. */
  httpsPort?: number;
  /** Certificates of those whom it trusts. */
  caFile?: string;
  /** Left out as well where it never forms a cluster. */
  bootstrapExpect?: number;
  /** The first whom it joins, and how many more there are. */
  retryJoin?: string;
  /** Every `retry-join` entry. Of a cloud provider other than `k8s`, only the name is kept. */
  retryJoinAddresses?: string[];
  /** Whether it runs with `-dev`, which keeps all data in memory. */
  devMode?: boolean;
  /** Whether it is a read replica, which never votes (Enterprise). */
  isReadReplica?: boolean;
  /** `autopilot.max_trailing_logs` for a cluster that forms. */
  maxTrailingLogs?: number;
  /** `server_rejoin_age_max` in milliseconds; absent in versions without it. */
  rejoinAgeMaxMs?: number;
  /** Whether gossip is encrypted. */
  encrypt?: boolean;
  /** Whether access control is on. */
  acl?: boolean;
  /** `autopilot.min_quorum` for a cluster that forms. */
  minQuorum?: number;
  /** `leave_on_terminate`. */
  leavesOnTerminate?: boolean;
  /** Milliseconds; `autopilot.server_stabilization_time` for a cluster that forms. */
  stabilizationMs?: number;
}

/** The view that one Consul server has. @public */
export interface ConsulProbe {
  kind: 'consul';
  podUid: string;
  /** When the answers came, ISO 8601. */
  at: string;
  /** `ip:port`, `''` when the server knows no leader. */
  leader?: string;
  /** Raft addresses as this server has them. */
  peers?: string[];
  /** Every server, and as many clients as fit into 1000 entries. */
  members?: ConsulMemberFacts[];
  /** The number of clients that did not fit into `members`. */
  omittedClients?: number;
  /** `agent/self`. */
  nodeId?: string;
  nodeName?: string;
  /** The host that it advertises, which need not be its pod's IP. */
  address?: string;
  build?: string;
  datacenter?: string;
  /** The same: it knows of other datacenters, or has its primary in one. */
  isFederated?: true;
  /** The same: it is a client, and what else it answers is the word of servers elsewhere. */
  isClient?: true;
  raft?: RaftStatsFacts;
  /** The same. */
  config?: ConsulConfigFacts;
  /** `operator/raft/configuration?stale`. */
  raftServers?: RaftServerFacts[];
  /** `operator/autopilot/health`; absent without a leader. */
  autopilot?: {
    healthy: boolean;
    failureTolerance: number;
    servers: AutopilotServerFacts[];
  };
  /**
   * `operator/autopilot/configuration`: for how long a server has to be well, in
   * milliseconds. Asked only while one of them has just become so.
   */
  stabilizationMs?: number;
  errors: ProbeError[];
}

/** What one web server answered on the checked path. @public */
export interface WebProbe {
  kind: 'web';
  podUid: string;
  at: string;
  status?: number;
  /** Text of `<title>`, cut to 120 characters. */
  title?: string;
  contentType?: string;
  /** SHA-256 of the body, hexadecimal; the body itself is not kept. */
  sha256?: string;
  bytes?: number;
  errors: ProbeError[];
}

/** @public */
export type MemberProbe = ConsulProbe | WebProbe;
