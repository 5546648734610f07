import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Connection } from './connection';

/**
 * Builds a URL below an API server's url. Callers validate each segment. The
 * result is checked again, in case the URL parser normalizes a segment into
 * another path.
 */
export function buildUrl(
  base: string,
  segments: readonly string[],
  query: Readonly<Record<string, string | undefined>> = {},
): URL {
  const url = new URL(base);
  if (url.protocol !== 'https:' && url.protocol !== 'http:') {
    throw new GatewayError(
      'unreadable',
      `The cluster's url must begin with https:// or http://, not ${url.protocol}//`,
    );
  }
  const { origin } = url;
  const prefix = url.pathname.replace(/\/+$/, '');
  const path = `${prefix}/${segments.join('/')}`;
  url.pathname = path;
  url.search = '';
  url.hash = '';
  for (const [name, value] of Object.entries(query)) {
    if (value !== undefined) url.searchParams.set(name, value);
  }
  if (url.origin !== origin || url.pathname !== path) {
    throw new GatewayError(
      'malformed',
      'The request path leads outside the requested resource.',
    );
  }
  return url;
}

/** As `buildUrl`, for a WebSocket. */
export function webSocketUrl(
  { url: base }: Connection,
  segments: readonly string[],
  query: Readonly<Record<string, string>>,
): URL {
  const url = buildUrl(base, segments, query);
  url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:';
  return url;
}

/** Segments of a resource's collection in the Kubernetes API. */
export function resourcePath(
  { group, version, name }: { group: string; version: string; name: string },
  namespace: string | undefined,
): string[] {
  return [
    ...(group ? ['apis', group, version] : ['api', version]),
    ...(namespace ? ['namespaces', namespace] : []),
    name,
  ];
}

/**
 * The pod's proxy subresource. Its name has the form `scheme:pod:port`, which
 * `resourceNames` in an RBAC rule must use too.
 */
export function podProxyPath(member: {
  namespace: string;
  pod: string;
  scheme: 'http' | 'https';
  port: number;
}): string[] {
  const { namespace, pod, scheme, port } = member;
  return [
    'api',
    'v1',
    'namespaces',
    namespace,
    'pods',
    `${scheme}:${pod}:${port}`,
    'proxy',
  ];
}
