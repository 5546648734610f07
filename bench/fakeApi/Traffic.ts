import { ServerResponse } from 'node:http';
import { Server, Socket } from 'node:net';

/** A watch that a client opened. */
export interface Watched {
  path: string;
  resource: string;
  labelSelector?: string;
  fieldSelector?: string;
}

/** Requests and bytes since the last reset. */
export interface TrafficCounts {
  /** Lists, watches and unknown paths. */
  objectRequests: number;
  /** Requests to members through `pods/proxy`. */
  probeRequests: number;
  /** Bytes on the wire, with headers. */
  bytes: number;
  /** The part of `bytes` that answered probes. */
  probeBytes: number;
  /** Bytes of JSON in lists before compression, by resource. */
  listedBytes: Record<string, number>;
  connections: number;
  /** The most requests at one time, without watches. */
  mostAtOnce: number;
  watched: Watched[];
  openWatches: number;
  /** When the first request arrived, in milliseconds since the epoch. */
  firstAt?: number;
}

function noTraffic(): Omit<TrafficCounts, 'bytes' | 'openWatches'> {
  return {
    objectRequests: 0,
    probeRequests: 0,
    probeBytes: 0,
    listedBytes: {},
    connections: 0,
    mostAtOnce: 0,
    watched: [],
  };
}

/** Counts requests by type, and bytes at the sockets. */
export class Traffic {
  openWatches = 0;
  private readonly sockets = new Set<Socket>();
  private counted = noTraffic();
  private atOnce = 0;
  private closedBytes = 0;
  private bytesAtReset = 0;

  constructor(server: Server) {
    server.on('request', ({ url = '' }, response: ServerResponse) => {
      if (/[?&]watch=/.test(url)) return;
      this.atOnce += 1;
      this.counted.mostAtOnce = Math.max(this.counted.mostAtOnce, this.atOnce);
      response.on('close', () => (this.atOnce -= 1));
    });
    server.on('connection', (socket: Socket) => {
      this.sockets.add(socket);
      this.counted.connections += 1;
      socket.on('close', () => {
        this.sockets.delete(socket);
        this.closedBytes += socket.bytesWritten;
      });
    });
  }

  countObjectRequest(): void {
    this.counted.objectRequests += 1;
    this.counted.firstAt ??= Date.now();
  }

  countWatch({ pathname, searchParams }: URL, resource: string): void {
    this.counted.watched.push({
      path: pathname,
      resource,
      labelSelector: searchParams.get('labelSelector') ?? undefined,
      fieldSelector: searchParams.get('fieldSelector') ?? undefined,
    });
  }

  countListed(resource: string, bytes: number): void {
    const { listedBytes } = this.counted;
    listedBytes[resource] = (listedBytes[resource] ?? 0) + bytes;
  }

  /** Call it before writing the response. */
  countProbe(response: ServerResponse): void {
    this.counted.probeRequests += 1;
    const { socket } = response;
    if (!socket) return;
    const before = socket.bytesWritten;
    response.on('finish', () => {
      this.counted.probeBytes += socket.bytesWritten - before;
    });
  }

  reset(): void {
    this.counted = noTraffic();
    this.bytesAtReset = this.bytes;
  }

  get counts(): TrafficCounts {
    return {
      ...this.counted,
      bytes: this.bytes - this.bytesAtReset,
      openWatches: this.openWatches,
    };
  }

  private get bytes(): number {
    let bytes = this.closedBytes;
    for (const socket of this.sockets) bytes += socket.bytesWritten;
    return bytes;
  }
}
