import { once } from 'node:events';
import { get, IncomingMessage } from 'node:http';
import { createInterface } from 'node:readline';
import {
  AppListView,
  AppStreamMessage,
} from '@stateful-apps/backstage-plugin-common';
import { CLUSTER, entityOf, VIEWED_APP } from './config';

/** The API path of the Consul app in a namespace. */
export function appPath(namespace = VIEWED_APP): string {
  return `/api/stateful-apps/apps/${CLUSTER}/${namespace}/consul`;
}

/** Returns the decompressed body of a successful response. Posts `body`, if given. */
export async function fetchText(
  url: string,
  token: string,
  body?: object,
): Promise<string> {
  const response = await fetch(url, {
    method: body ? 'POST' : 'GET',
    headers: {
      authorization: `Bearer ${token}`,
      'content-type': 'application/json',
    },
    body: body && JSON.stringify(body),
  });
  const text = await response.text();
  if (!response.ok) {
    throw new Error(`${url}: ${response.status} ${text.slice(0, 300)}`);
  }
  return text;
}

/** The fleet's counts and cluster status, with a single row. */
export async function listFleet(
  base: string,
  token: string,
): Promise<AppListView> {
  const url = `${base}/api/stateful-apps/apps?cluster=${CLUSTER}&limit=1`;
  return JSON.parse(await fetchText(url, token));
}

/** The requests that the Kubernetes plugin's entity tab sends every ten seconds. */
export async function refreshKubernetesTab(
  base: string,
  token: string,
  name = VIEWED_APP,
): Promise<string> {
  await fetchText(`${base}/api/kubernetes/clusters`, token);
  return fetchText(`${base}/api/kubernetes/services/${name}`, token, {
    auth: {},
    entity: entityOf(name),
  });
}

/** Reports each line of a streamed response. Returns a function that closes it. */
export async function streamLines(
  url: string,
  token: string,
  onLine: (line: string) => void,
): Promise<() => void> {
  const request = get(url, { headers: { authorization: `Bearer ${token}` } });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  if (response.statusCode !== 200) {
    throw new Error(`${url}: ${response.statusCode}`);
  }
  // Closing the stream, or stopping the server, aborts the response.
  request.on('error', () => {});
  createInterface(response)
    .on('line', onLine)
    .on('error', () => {});
  return () => response.destroy();
}

/**
 * Holds an app's event stream. Returns a function that closes it.
 */
export function openViewer(
  base: string,
  token: string,
  options: {
    namespace?: string;
    onMessage?: (message: AppStreamMessage) => void;
  } = {},
): Promise<() => void> {
  const url = `${base}${appPath(options.namespace)}/events`;
  return streamLines(url, token, line => {
    const data = /^data: ?(.+)$/.exec(line)?.[1];
    if (data) options.onMessage?.(JSON.parse(data));
  });
}
