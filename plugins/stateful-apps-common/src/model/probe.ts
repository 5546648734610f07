/**
 * The responses of one member. Each part is parsed and size-limited on receipt.
 * A part that could not be read has an error instead.
 */

/** Why a request to a member failed. */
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

export interface ProbeError {
  kind: ProbeErrorKind;
  /** The request, for example `GET /v1/status/leader`. */
  endpoint: string;
  /** One sentence: what failed and what to do next. */
  message: string;
  /** Set if Consul itself does not know the token: the setting or Secret that the token came from. */
  rejectedTokenSource?: string;
  /** Set if `pods/proxy` failed, and RBAC denied the port-forward that replaces it. */
  isForwardDenied?: true;
}

/** One line of `consul members`, as one agent sees it. */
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

/** One entry of the Raft configuration, as one server reports it. */
export interface RaftServerFacts {
  nodeId: string;
  /** `(unknown)` if the queried server has no name for it. */
  node: string;
  /** `ip:port` of the Raft transport. */
  address: string;
  voter: boolean;
  leader: boolean;
  /** This server's last log index, if the response includes it. */
  lastIndex?: number;
}

/** One server's line in autopilot's health. */
export interface AutopilotServerFacts {
  nodeId: string;
  healthy: boolean;
  voter: boolean;
  leader: boolean;
  /** Milliseconds since the leader's last contact. Absent if unknown. */
  lastContactMs?: number;
  lastTerm?: number;
  lastIndex?: number;
  stableSince?: string;
}

/** Numbers from `agent/self`, `Stats.raft`. */
export interface RaftStatsFacts {
  state: 'Leader' | 'Follower' | 'Candidate' | 'Shutdown' | 'Unknown';
  term?: number;
  /** The last log index, even if a snapshot has replaced all entries. */
  lastLogIndex?: number;
  lastLogTerm?: number;
  commitIndex?: number;
  appliedIndex?: number;
  /** The last index of the newest snapshot; 0 without a snapshot. */
  snapshotIndex?: number;
  numPeers?: number;
  /** The Raft protocol version. Before 3, `peers.json` has no IDs. */
  protocolVersion?: number;
  /** Milliseconds; 0 on the leader, and absent if never contacted. */
  lastContactMs?: number;
  /** `latest_configuration`, which a server reports even if it has had no leader since it started. */
  servers?: Array<Pick<RaftServerFacts, 'nodeId' | 'address' | 'voter'>>;
}

/**
 * The effective configuration of a Consul server, from any source. Unreported
 * settings are absent. It contains no keys or tokens.
 */
export interface ConsulConfigFacts {
  dataDir?: string;
  /** The addresses that its APIs listen on, separated by spaces. */
  client?: string;
  /** -1 if HTTP is disabled. */
  httpPort?: number;
  /** -1 if HTTPS is disabled. */
  httpsPort?: number;
  /** The server RPC port, if it has a TLS certificate. */
  rpcTlsPort?: number;
  /** Set if the HTTPS API has another certificate than the server RPC port. */
  hasOwnHttpsCertificate?: true;
  /** The file with the trusted CA certificates. */
  caFile?: string;
  /** Also absent if the server never bootstraps a cluster. */
  bootstrapExpect?: number;
  /** The first `retry-join` entry, and the number of further entries. */
  retryJoin?: string;
  /** Every `retry-join` entry. Of a cloud provider other than `k8s`, only the name is kept. */
  retryJoinAddresses?: string[];
  /** Whether it runs with `-dev`, which keeps all data in memory. */
  devMode?: boolean;
  /** Whether it is a read replica, which never votes (Enterprise). */
  isReadReplica?: boolean;
  /** `autopilot.max_trailing_logs`, as applied when a cluster forms. */
  maxTrailingLogs?: number;
  /** `server_rejoin_age_max` in milliseconds; absent in versions without it. */
  rejoinAgeMaxMs?: number;
  /** Whether gossip is encrypted. */
  encrypt?: boolean;
  /** Whether ACLs are enabled. */
  acl?: boolean;
  /** `autopilot.min_quorum`, as applied when a cluster forms. */
  minQuorum?: number;
  /** `leave_on_terminate`. */
  leavesOnTerminate?: boolean;
  /**
   * `autopilot.server_stabilization_time` in milliseconds, as applied when a
   * cluster forms.
   */
  stabilizationMs?: number;
}

/** The state of the cluster as one Consul server reports it. */
export interface ConsulProbe {
  kind: 'consul';
  podUid: string;
  /**
   * When the server was queried for its own state, ISO 8601. Only the facts
   * that name another time are older.
   */
  at: string;
  /**
   * Set after a short probe: the time of the last full probe, which read
   * `autopilot`, `stabilizationMs` and the indexes in `raftServers`.
   */
  fullAt?: string;
  /**
   * The last short probe in which the leader returned Autopilot's health, with
   * every server healthy and in the same role as before.
   */
  confirmed?: { at: string; servers: AutopilotServerFacts[] };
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
  /**
   * From `agent/self`: it knows other datacenters, or its primary is another
   * datacenter.
   */
  isFederated?: true;
  /** From `agent/self`: the primary datacenter, if it is another one. */
  primaryDatacenter?: string;
  /**
   * From `agent/self`: it is a client agent, so its other responses come from
   * servers elsewhere.
   */
  isClient?: true;
  raft?: RaftStatsFacts;
  /** From `agent/self`: an opaque value that changes when a member joins, leaves or fails. */
  gossipCounters?: string;
  /** From `agent/self`. */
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
   * `operator/autopilot/configuration`: how long a server must be healthy to
   * count as stable, in milliseconds. Queried only while a server has recently
   * become healthy.
   */
  stabilizationMs?: number;
  /**
   * `connect/ca/roots`: the trust domain, a random ID that the first leader
   * stores in the data. Absent without a leader or a service mesh, and in a
   * secondary datacenter.
   */
  clusterId?: string;
  /** The last request for `clusterId`, which is repeated only after a change or a failure. */
  clusterIdRequest?: {
    /** An opaque value for the server's state at that time. */
    state: string;
    /** Set if the request failed, and another can succeed. */
    retry?: { at: string; delayMs: number };
  };
  /**
   * The certificate that the server presents. It is read less often than the
   * other facts, so it has its own time. Absent if no TLS port is known.
   */
  certificate?: {
    at: string;
    /** ISO 8601 in whole seconds. Absent if there is an `error`. */
    expiresAt?: string;
    /** SHA-256. It tells apart certificates that expire together. */
    fingerprint?: string;
    error?: string;
  };
  errors: ProbeError[];
}

/** What one web server answered on the checked path. */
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

export type MemberProbe = ConsulProbe | WebProbe;
