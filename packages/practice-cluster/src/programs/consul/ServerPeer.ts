import { ClusterHealth } from './Autopilot';
import { Gossip } from './Gossip';
import { Raft } from './raft/Raft';
import { RaftPeer } from './raft/RaftPeer';
import { TlsSettings } from './tls/TlsSettings';

/** A server, as other agents reach it on port 8300. */
export interface ServerPeer {
  readonly raft: (Raft & RaftPeer) | undefined;
  readonly gossip: Gossip;
  /** Raft addresses of its configuration. */
  raftPeers(): readonly string[];
  /** Autopilot's view; undefined unless this server is the leader. */
  health(): ClusterHealth | undefined;
  /** Restarts the leader's duties after a restore. */
  reassertLeadership(): void;
  /** Accepts a connection, or returns the error that the caller sees. */
  accept(client: TlsSettings, from: string): string | undefined;
}
