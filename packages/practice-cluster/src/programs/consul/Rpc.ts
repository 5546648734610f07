import { ProcessContext } from '../Command';
import { AgentConfig } from './AgentConfig';
import { AgentLog } from './AgentLog';
import { consulPorts } from './consulPorts';
import { ServerPeer } from './ServerPeer';
import { rpcHandshake } from './tls/rpcHandshake';
import { TlsSettings } from './tls/TlsSettings';

/** Callers retry many times a second, so each is logged at most this often. */
const LOG_AGAIN_MS = 10_000;

/** An agent's outgoing and incoming RPC connections. */
export class Rpc {
  private readonly loggedAt = new Map<string, number>();

  constructor(
    private readonly config: AgentConfig,
    private readonly context: Pick<ProcessContext, 'network' | 'pod' | 'clock'>,
    private readonly log: AgentLog,
  ) {}

  /** The server at an address, or why it is unreachable. */
  dial(ip: string): ServerPeer | string {
    const { network, pod } = this.context;
    const connection = network.connect(pod.ip, ip, consulPorts.server);
    if (connection.kind !== 'open') {
      const why =
        connection.kind === 'refused'
          ? 'connect: connection refused'
          : 'i/o timeout';
      return `rpc error getting client: failed to get conn: dial tcp <nil>->${ip}:${consulPorts.server}: ${why}`;
    }
    const server = connection.listener as ServerPeer;
    const refusal = server.accept(this.config.rpcTls, pod.ip);
    if (refusal === undefined) return server;
    return refusal === 'EOF'
      ? `rpc error making call: ${refusal}`
      : `rpc error getting client: failed to get conn: ${refusal}`;
  }

  /** Accepts a connection, or returns the error that the caller sees. */
  accept(client: TlsSettings, from: string): string | undefined {
    const { rpcTls, datacenter } = this.config;
    const name = `server.${datacenter}.consul`;
    const now = this.context.clock.now();
    const failure = rpcHandshake(client, rpcTls, name, now);
    if (failure) this.noteRefusal(from, failure.server, now);
    return failure?.client;
  }

  private noteRefusal(from: string, why: string, now: number) {
    const key = `${from} ${why}`;
    if (now - (this.loggedAt.get(key) ?? -Infinity) < LOG_AGAIN_MS) return;
    this.loggedAt.set(key, now);
    const conn = `conn=from=${from}`;
    if (why.startsWith('Non-TLS')) {
      this.log.line('WARN', 'agent.server.rpc', `${why}: ${conn}`);
    } else {
      const text = `failed to read byte: ${conn} error="${why}"`;
      this.log.line('ERROR', 'agent.server.rpc', text);
    }
  }
}
