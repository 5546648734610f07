import {
  coreServices,
  createServiceFactory,
  createServiceRef,
} from '@backstage/backend-plugin-api';
import { AppEndpoint, AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  gatewayErrorOf,
  SnapshotHead,
  unsealed,
} from '@stateful-apps/backstage-plugin-node';
import { malformedResponseError, truncatedResponseError } from './errors';
import { GatewayConnection } from './GatewayConnection';

const MAX_HEAD_BYTES = 64 * 1024;

/** A snapshot that Consul has begun to send. */
export interface OpenSnapshot {
  head: SnapshotHead;
  /** Throws at the end unless the snapshot arrived complete. */
  bytes: AsyncIterable<Uint8Array>;
}

/** Reads Consul snapshots with the backup credential. */
export interface BackupGateway {
  /** Abort `signal` to release a snapshot that is not read to its end. */
  openSnapshot(
    server: { ref: AppRef; pod: string; podUid: string; endpoint: AppEndpoint },
    options: { stale: boolean; signal: AbortSignal },
  ): Promise<OpenSnapshot>;
}

class BackupGatewayClient implements BackupGateway {
  constructor(private readonly connection: GatewayConnection) {}

  async openSnapshot(
    ...[server, { stale, signal }]: Parameters<BackupGateway['openSnapshot']>
  ): Promise<OpenSnapshot> {
    const { ref, pod, podUid: uid } = server;
    const { scheme, port, tlsPort, serverName } = server.endpoint;
    const { body } = await this.connection.request({
      path: [
        ...['clusters', ref.cluster, 'backup', 'namespaces', ref.namespace],
        ...['pods', pod, 'snapshot'],
      ],
      query: { app: ref.name, uid, scheme, port, tlsPort, serverName, stale },
      signal,
    });
    const chunks = chunksOf(body ?? []);
    const { line, rest } = await readLine(chunks);
    const head = parseHead(line);
    async function* remainder(): AsyncGenerator<Uint8Array> {
      yield rest;
      yield* chunks;
    }
    return { head, bytes: unsealed(remainder()) };
  }
}

async function* chunksOf(
  body: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  try {
    yield* body;
  } catch (error) {
    throw truncatedResponseError(error);
  }
}

async function readLine(
  chunks: AsyncIterator<Uint8Array>,
): Promise<{ line: string; rest: Uint8Array }> {
  let read = Buffer.alloc(0);
  while (read.length <= MAX_HEAD_BYTES) {
    const next = await chunks.next();
    if (next.done)
      throw truncatedResponseError(new Error('The response ended early.'));
    read = Buffer.concat([read, next.value]);
    const end = read.indexOf('\n');
    if (end >= 0) {
      const line = read.toString('utf8', 0, end);
      return { line, rest: read.subarray(end + 1) };
    }
  }
  throw malformedResponseError('sent no snapshot header');
}

function parseHead(line: string): SnapshotHead {
  let head: SnapshotHead & { error?: unknown };
  try {
    head = { ...JSON.parse(line) };
  } catch {
    throw malformedResponseError('sent no snapshot header');
  }
  if (head.error === undefined) return head;
  throw (
    gatewayErrorOf(head.error) ??
    malformedResponseError('sent an unknown error')
  );
}

export const backupGatewayServiceRef = createServiceRef<BackupGateway>({
  id: 'stateful-apps.backup-gateway',
  defaultFactory: async service =>
    createServiceFactory({
      service,
      deps: { auth: coreServices.auth, discovery: coreServices.discovery },
      factory: deps => new BackupGatewayClient(GatewayConnection.create(deps)),
    }),
});
