import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Connection } from './connection';

/**
 * URL of a path below an API server's own. The caller has checked each
 * segment; that none of them leads elsewhere is checked on the outcome again,
 * whatever the URL parser makes of them.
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
 * is also what `resourceNames` of an RBAC rule must say.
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
