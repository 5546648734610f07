import { Request, Response } from 'express';
import { pipeline } from 'node:stream/promises';
import { resourcePath } from '../apiServer/paths';
import { GatewayContext, requestSignal, withAudit } from '../http/context';
import { parseParameters } from '../http/parameters';
import { sendLines } from '../http/responses';

/** All clusters of the Kubernetes plugin, readable or not. */
export async function serveClusters(
  { directory }: GatewayContext,
  _request: Request,
  response: Response,
): Promise<void> {
  const clusters = (await directory.list()).map(cluster => {
    const apps = directory
      .settingsOf(cluster.name)
      .consul.filter(({ snapshotToken }) => snapshotToken)
      .map(({ namespace, name }) => `${namespace}/${name}`);
    return apps.length > 0 ? { ...cluster, snapshotTokenApps: apps } : cluster;
  });
  response.json({ clusters });
}

const TIMEOUT_MS = 60_000;

/**
 * Passes on one page of a list unchanged, compressed if both sides support it.
 */
export async function serveList(
  { directory, client, shutdown }: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const {
    cluster: name,
    resource,
    namespace,
    ...query
  } = parseParameters.list(request);
  const signal = requestSignal(response, shutdown, TIMEOUT_MS);
  const upstreamRequest = {
    cluster: await directory.get(name),
    settings: directory.settingsOf(name),
    use: 'read' as const,
    segments: resourcePath(resource, namespace),
    query: { ...query, limit: query.limit?.toString() },
    headers: {
      accept: 'application/json',
      'accept-encoding': request.acceptsEncodings('gzip') || 'identity',
    },
    isBackedOff: true,
    headTimeoutMs: TIMEOUT_MS,
    signal,
  };
  await client.request(upstreamRequest, async upstream => {
    response.status(200).set('Content-Type', 'application/json');
    const encoding = upstream.headers['content-encoding'];
    if (encoding) response.set('Content-Encoding', encoding);
    await pipeline(upstream, response);
  });
}

const HEAD_TIMEOUT_MS = 30_000;

/** Time that the API server has to end a watch by itself. */
const GRACE_MS = 30_000;

/** Streams a watch line by line. */
export async function serveWatch(
  { directory, client, shutdown }: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const {
    cluster: name,
    resource,
    namespace,
    ...query
  } = parseParameters.watch(request);
  const signal = requestSignal(
    response,
    shutdown,
    query.timeoutSeconds * 1000 + GRACE_MS,
  );
  const upstreamRequest = {
    cluster: await directory.get(name),
    settings: directory.settingsOf(name),
    use: 'read' as const,
    segments: resourcePath(resource, namespace),
    query: {
      watch: '1',
      allowWatchBookmarks: 'true',
      labelSelector: query.labelSelector,
      fieldSelector: query.fieldSelector,
      resourceVersion: query.resourceVersion,
      timeoutSeconds: query.timeoutSeconds.toString(),
    },
    headers: { accept: 'application/json', 'accept-encoding': 'identity' },
    isBackedOff: true,
    headTimeoutMs: HEAD_TIMEOUT_MS,
    signal,
  };
  await client.request(upstreamRequest, upstream =>
    sendLines(response, upstream, 'application/x-ndjson'),
  );
}

/** Enough for a log that is not followed. */
const READ_TIMEOUT_MS = 30_000;

/**
 * The client reconnects after this time, so a silently dead connection does not
 * stay open.
 */
const FOLLOW_TIMEOUT_MS = 600_000;

/** Streams one container's log, with timestamps. */
export async function serveLog(
  context: GatewayContext,
  request: Request,
  response: Response,
): Promise<void> {
  const { directory, client, shutdown } = context;
  const { cluster, namespace, pod, container, ...query } =
    parseParameters.log(request);
  const { follow, previous, tailLines, sinceTime } = query;
  const timeoutMs = follow ? FOLLOW_TIMEOUT_MS : READ_TIMEOUT_MS;
  const signal = requestSignal(response, shutdown, timeoutMs);
  const event = {
    eventId: 'stateful-apps-log-read',
    meta: { cluster, namespace, pod, container, follow, previous },
  };
  // The audit event covers only the opening, because a followed log ends when
  // the reader leaves.
  const upstream = await withAudit(context, request, event, async () =>
    client.request(
      {
        cluster: await directory.get(cluster),
        settings: directory.settingsOf(cluster),
        use: 'probe',
        segments: ['api', 'v1', 'namespaces', namespace, 'pods', pod, 'log'],
        query: {
          container,
          timestamps: 'true',
          tailLines: tailLines.toString(),
          sinceTime,
          ...(follow && { follow: 'true' }),
          ...(previous && { previous: 'true' }),
        },
        headers: { accept: '*/*', 'accept-encoding': 'identity' },
        // Kubelets before 1.33 send no headers until the first line is written.
        headTimeoutMs: timeoutMs,
        signal,
      },
      async answer => answer,
    ),
  );
  await sendLines(response, upstream, 'text/plain; charset=utf-8');
}
