import { StatefulSetFacts } from '../model';
import { quote } from '../lib/shell';

/**
 * The line that asks a server's HTTP API through the API server of Kubernetes.
 * Only for what Consul tells without a token.
 *
 * @param path - below `/v1/`.
 * @internal
 */
export function serverRequestCommand(
  set: StatefulSetFacts,
  pod: string,
  path: string,
): string {
  return `kubectl get --raw ${quote(serverPath(set, pod, path))}`;
}

/** The path of a server's HTTP API at the API server. @internal */
export function serverPath(
  { namespace, app }: StatefulSetFacts,
  pod: string,
  path: string,
): string {
  const { port = 8500, scheme } = app.endpoint ?? {};
  const server = `${scheme === 'https' ? 'https:' : ''}${pod}:${port}`;
  return `/api/v1/namespaces/${namespace}/pods/${server}/proxy/v1/${path}`;
}
