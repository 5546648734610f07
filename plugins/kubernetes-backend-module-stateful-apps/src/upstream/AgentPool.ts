import { createHash } from 'node:crypto';
import http from 'node:http';
import https from 'node:https';
import { Connection } from '../apiServer/connection';

/** Longer than the 10 s in which the servers of a watched app are asked again. */
const IDLE_MS = 15_000;

/** One keep-alive agent per cluster and use, as each may have certificates of its own; a new one when its address or certificates change. */
export class AgentPool {
  readonly #agents = new Map<string, { key: string; agent: http.Agent }>();

  get(name: string, { url, tls }: Connection): http.Agent {
    const key = createHash('sha256')
      .update(JSON.stringify([url, tls]))
      .digest('hex');
    const known = this.#agents.get(name);
    if (known?.key === key) return known.agent;
    // What the old certificates opened ends with them.
    known?.agent.destroy();
    const options = { keepAlive: true, timeout: IDLE_MS };
    const agent = url.startsWith('https:')
      ? new https.Agent({ ...options, ...tls })
      : new http.Agent(options);
    this.#agents.set(name, { key, agent });
    return agent;
  }

  close(): void {
    for (const { agent } of this.#agents.values()) agent.destroy();
    this.#agents.clear();
  }
}
