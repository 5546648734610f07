import { ProcessContext } from '../Command';
import { AgentConfig } from './AgentConfig';
import { AgentLog } from './AgentLog';
import { ServerPeer } from './ServerPeer';

/** The agent as its own parts see it, such as the HTTP handlers. */
export interface LocalAgent extends ServerPeer {
  readonly config: AgentConfig;
  readonly context: ProcessContext;
  readonly log: AgentLog;
  readonly nodeId: string;
  /** Base64. A key in the data directory overrides the configured key. */
  readonly gossipKey: string | undefined;
  /** The server that answers for this agent: itself, or a server that it knows. */
  server(): ServerPeer | undefined;
  /** The leader, or the error that says why it cannot be queried. */
  leaderServer(): ServerPeer | string;
  /** Leaves the cluster, calls `done` and exits. */
  leave(done: () => void): void;
}
