import { AutopilotSettings } from './raft/StateData';
import { TlsSettings } from './tls/TlsSettings';

/** Settings of an agent, as its arguments and files give them. */
export interface AgentConfig {
  server: boolean;
  /** 0 for a client. */
  bootstrapExpect: number;
  dataDirectory: string;
  datacenter: string;
  nodeName: string;
  /** Address of the HTTP API. */
  clientAddress: string;
  /** Ports of the HTTP API; -1 where it does not listen. */
  httpPort: number;
  httpsPort: number;
  /** Each a host, an address, or `provider=k8s ...`. */
  retryJoin: readonly string[];
  ui: boolean;
  /** `-dev`: a single server that stores nothing on disk. */
  dev: boolean;
  leaveOnTerminate: boolean;
  raftPreVoteDisabled: boolean;
  /** Base64; undefined if gossip is not encrypted. */
  gossipKey: string | undefined;
  /** For RPC between agents. */
  rpcTls: TlsSettings;
  httpsTls: TlsSettings;
  acl: AclSettings;
  /** Applies only when the cluster first forms. */
  autopilot: AutopilotSettings;
}

export interface AclSettings {
  enabled: boolean;
  /** Whether the default ACL policy is `deny`. */
  deny: boolean;
  /** The secret from which the first leader creates a management token. */
  initialManagement: string | undefined;
  /** Token that the agent itself uses. */
  agentToken: string | undefined;
}
