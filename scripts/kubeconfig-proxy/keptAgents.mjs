import { createHash } from 'node:crypto';

/**
 * The TLS options that distinguish connections: the trusted CA and the client
 * identity.
 */
const TLS_OPTIONS = [
  'ca',
  'cert',
  'key',
  'passphrase',
  'pfx',
  'rejectUnauthorized',
  'servername',
];

function keyOf(options) {
  const hash = createHash('sha256');
  for (const name of TLS_OPTIONS) {
    hash.update(`${name}=${options[name] ?? ''}\n`);
  }
  return hash.digest('hex');
}

/**
 * Each request comes with a new agent, so no connection would be reused.
 * This keeps the first agent until the certificates change, and then closes its
 * connections.
 */
export function keptAgents() {
  let kept;
  return {
    /** Returns the agent for options that client-node has filled in. */
    get(options) {
      const key = keyOf(options);
      if (kept?.key !== key) {
        kept?.agent.destroy();
        kept = { key, agent: options.agent };
        kept.agent.keepAlive = true;
      }
      return kept.agent;
    },
    close() {
      kept?.agent.destroy();
      kept = undefined;
    },
  };
}
