import { randomUUID } from 'node:crypto';
import { createServer, IncomingMessage, ServerResponse } from 'node:http';
import { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { parseFieldSelector } from '../../packages/practice-cluster/src/machinery/selectors/parseFieldSelector';
import { parseLabelSelector } from '../../packages/practice-cluster/src/machinery/selectors/parseLabelSelector';
import { FakeCluster } from './FakeCluster';
import { ObjectTable, Selector } from './ObjectTable';
import { Traffic } from './Traffic';

const RESOURCE_PATH =
  /^\/(?:api\/v1|apis\/([^/]+)\/[^/]+)(?:\/namespaces\/([^/]+))?\/([a-z]+)(?:\/([^/]+))?$/;
const PROXY_PATH =
  /^\/api\/v1\/namespaces\/([^/]+)\/pods\/http:([^/:]+):8500\/proxy(\/.*)$/;
const BOOKMARK_MS = 60_000;
const IDLE_CONNECTION_MS = 90_000;

/** The size from which a server compresses responses on request, and its gzip level. */
const KUBERNETES_GZIP = { fromBytes: 128 * 1024, level: 1 };
const CONSUL_GZIP = { fromBytes: 1400, level: 6 };

const FLOW_CONTROL_HEADERS = {
  'X-Kubernetes-Pf-Flowschema-Uid': randomUUID(),
  'X-Kubernetes-Pf-Prioritylevel-Uid': randomUUID(),
};
const CONSUL_HEADERS = {
  Vary: 'Accept-Encoding',
  'X-Consul-Default-Acl-Policy': 'allow',
};

/** For resources without objects, such as the Kubernetes plugin's Jobs. */
const EMPTY = new ObjectTable('', 'v1');

/** The read side of a Kubernetes API server: get, list, watch and `pods/proxy`. It writes only VolumeSnapshots and the pods of restore tests. */
export class ApiServer {
  private readonly server = createServer(
    { keepAliveTimeout: IDLE_CONNECTION_MS },
    (request, response) => {
      const handle = () => this.handle(request, response);
      if (this.delayMs > 0) setTimeout(handle, this.delayMs);
      else handle();
    },
  );
  readonly traffic = new Traffic(this.server);
  /** How long every response is delayed. */
  delayMs = 0;

  constructor(private readonly cluster: FakeCluster) {}

  listen(): Promise<string> {
    return new Promise(resolve => {
      this.server.listen(0, '127.0.0.1', () => {
        const { port } = this.server.address() as AddressInfo;
        resolve(`http://127.0.0.1:${port}`);
      });
    });
  }

  private handle(request: IncomingMessage, response: ServerResponse): void {
    // Headers are most of a small response, so send those of the real server.
    response.removeHeader('Connection');
    response.setHeader('Audit-Id', randomUUID());
    response.setHeader('Cache-Control', 'no-cache, private');
    response.setHeader('Content-Type', 'application/json');
    const url = new URL(request.url ?? '/', 'http://localhost');
    if (PROXY_PATH.test(url.pathname)) this.proxy(url, response);
    else if (
      request.method === 'POST' &&
      /(pods|snapshots)$/.test(url.pathname)
    )
      void this.create(url, response);
    else if (request.method === 'DELETE') this.delete(url, response);
    else this.read(url, response);
  }

  private async create(url: URL, response: ServerResponse): Promise<void> {
    this.traffic.countObjectRequest();
    const object = await json(response.req);
    const created = url.pathname.endsWith('/pods')
      ? this.cluster.testPods.create(object, url.searchParams.has('dryRun'))
      : this.cluster.createSnapshot(object);
    if (created) send(response, 201, created);
    else sendFailure(response, 409, 'AlreadyExists', 'already exists');
  }

  private delete({ pathname }: URL, response: ServerResponse): void {
    this.traffic.countObjectRequest();
    const [, , namespace, resource, name] = pathname.match(RESOURCE_PATH) ?? [];
    const deleted = this.cluster.testPods.delete(`${namespace}/${name}`);
    if (deleted) send(response, 200, deleted);
    else sendAbsent(response, resource, name);
  }

  private proxy(url: URL, response: ServerResponse): void {
    const [, namespace, pod, path] = url.pathname.match(PROXY_PATH)!;
    // A key without a value arrives as `stale` or `stale=`.
    const search = url.search.replace(/=$/, '');
    const body = this.cluster.consulResponse(namespace, pod, path + search);
    this.traffic.countProbe(response);
    response.setHeaders(new Map(Object.entries(CONSUL_HEADERS)));
    send(response, body === undefined ? 404 : 200, body ?? '', CONSUL_GZIP);
  }

  private read(url: URL, response: ServerResponse): void {
    this.traffic.countObjectRequest();
    response.setHeaders(new Map(Object.entries(FLOW_CONTROL_HEADERS)));
    const [, group, namespace, resource, name] =
      url.pathname.match(RESOURCE_PATH) ?? [];
    const isServed = group !== 'velero.io' || this.cluster.tables.has(resource);
    if (!resource || !isServed) {
      sendFailure(response, 404, 'NotFound', 'unknown path');
      return;
    }
    const query = url.searchParams;
    let matches: Selector;
    try {
      matches = selectorOf(resource, namespace, query);
    } catch (error) {
      sendFailure(response, 400, 'BadRequest', (error as Error).message);
      return;
    }
    // The metrics group has a resource named `pods` too.
    const table =
      (group !== 'metrics.k8s.io' && this.cluster.tables.get(resource)) ||
      EMPTY;
    if (name) {
      const object = table.get(`${namespace ?? ''}/${name}`);
      if (object) send(response, 200, object);
      else sendAbsent(response, resource, name);
      return;
    }
    if (query.get('watch')) {
      this.traffic.countWatch(url, resource);
      this.watch(response, table, matches, query);
      return;
    }
    const list = this.list(table, matches, query);
    this.traffic.countListed(resource, list.length);
    send(response, 200, list);
  }

  private list(
    table: ObjectTable,
    matches: Selector,
    query: URLSearchParams,
  ): string {
    const { items, next } = table.page(
      Number(query.get('continue') ?? 0),
      Number(query.get('limit')) || Infinity,
      matches,
    );
    const head = JSON.stringify({
      kind: `${table.kind}List`,
      apiVersion: table.apiVersion,
      metadata: {
        resourceVersion: String(this.cluster.resourceVersion),
        continue: next?.toString(),
      },
    });
    return `${head.slice(0, -1)},"items":[${items.join(',')}]}\n`;
  }

  private watch(
    response: ServerResponse,
    table: ObjectTable,
    matches: Selector,
    query: URLSearchParams,
  ): void {
    response.flushHeaders();
    const after = Number(query.get('resourceVersion'));
    const unwatch = table.watch(after, matches, line => response.write(line));
    const bookmarks = setInterval(() => {
      if (query.get('allowWatchBookmarks') !== 'true') return;
      const { kind, apiVersion } = table;
      const resourceVersion = String(this.cluster.resourceVersion);
      const object = { kind, apiVersion, metadata: { resourceVersion } };
      response.write(`${JSON.stringify({ type: 'BOOKMARK', object })}\n`);
    }, BOOKMARK_MS);
    const timeout = setTimeout(
      () => response.end(),
      1000 * Number(query.get('timeoutSeconds') || 1800),
    );
    this.traffic.openWatches += 1;
    response.on('close', () => {
      this.traffic.openWatches -= 1;
      unwatch();
      clearInterval(bookmarks);
      clearTimeout(timeout);
    });
  }
}

/** Throws for a selector that the real API server refuses. */
function selectorOf(
  resource: string,
  namespace: string | undefined,
  query: URLSearchParams,
): Selector {
  const labels = parseLabelSelector(query.get('labelSelector') ?? '');
  const fields = parseFieldSelector(resource, query.get('fieldSelector') ?? '');
  return object =>
    (!namespace || object.metadata.namespace === namespace) &&
    fields(object) &&
    labels(object.metadata.labels ?? {});
}

/** Without the details, a client cannot tell it from a proxy's 404. */
function sendAbsent(response: ServerResponse, kind: string, name: string) {
  sendFailure(response, 404, 'NotFound', `"${name}" not found`, { kind, name });
}

function sendFailure(
  response: ServerResponse,
  code: number,
  reason: string,
  message: string,
  details?: object,
): void {
  const status = { kind: 'Status', apiVersion: 'v1', status: 'Failure' };
  send(
    response,
    code,
    JSON.stringify({ ...status, message, reason, details, code }),
  );
}

function send(
  response: ServerResponse,
  status: number,
  body: string,
  { fromBytes, level } = KUBERNETES_GZIP,
): void {
  response.statusCode = status;
  const accepted = response.req.headers['accept-encoding'] ?? '';
  if (body.length >= fromBytes && accepted.includes('gzip')) {
    response.setHeader('Content-Encoding', 'gzip');
    response.end(gzipSync(body, { level }));
  } else {
    response.end(body);
  }
}
