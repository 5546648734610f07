import { randomBytes } from 'node:crypto';
import { startProxy } from '../kubeconfig-proxy/startProxy.mjs';
import { say } from '../lib/say.mjs';

const newToken = () => randomBytes(32).toString('hex');

/**
 * Starts a read-only proxy for each kubeconfig context, and returns the
 * clusters for `writeConfig`.
 */
export async function kubeconfigClusters(contexts) {
  const clusters = [];
  for (const context of contexts) {
    const tokens = { read: newToken(), probe: newToken() };
    const { url } = await startProxy(context, tokens);
    say(
      `cluster ${context.name} is context "${context.context}" at ${context.server.origin} (read-only)`,
    );
    clusters.push({
      name: context.name,
      title: context.context,
      url,
      readToken: tokens.read,
      probeToken: tokens.probe,
    });
  }
  return { clusters, programs: {} };
}
