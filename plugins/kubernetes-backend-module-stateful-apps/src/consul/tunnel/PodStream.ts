import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { Duplex } from 'node:stream';
import { WebSocket } from 'ws';
import { frameToBuffer, truncateMessage } from '../../apiServer/body';
import { Connection } from '../../apiServer/connection';
import { errorFromResponse } from '../../apiServer/errors';
import { unreachableError } from '../../apiServer/exchange';
import { webSocketUrl } from '../../apiServer/paths';
import { CredentialUse } from '../../config/CredentialSource';

/** Kubernetes' channels of the first forwarded port; each begins with the port's number. */
const DATA = 0;
const ERROR = 1;
const PORT_BYTES = 2;

/**
 * A connection to a pod's port over the port-forward WebSocket, with the socket
 * methods that Node's HTTP agent calls.
 */
class PodStream extends Duplex {
  /** Bytes of the port-number prefix that remain to be skipped, per channel. */
  readonly #head = new Map([
    [DATA, PORT_BYTES],
    [ERROR, PORT_BYTES],
  ]);

  #idle?: NodeJS.Timeout;

  constructor(private readonly socket: WebSocket) {
    super({ allowHalfOpen: false });
    socket.on('message', data => this.#receive(frameToBuffer(data)));
    socket.on('error', error => this.destroy(error));
    socket.on('close', () => this.push(null));
    // The stream may fail before it has a reader. Callers check `errored`.
    this.on('error', () => {});
  }

  /** Emits `timeout` after `ms`. 0 cancels the timer. */
  setTimeout(ms: number): this {
    clearTimeout(this.#idle);
    if (ms > 0) this.#idle = setTimeout(() => this.emit('timeout'), ms);
    return this;
  }

  setKeepAlive(): this {
    return this;
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }

  override _read(): void {
    this.socket.resume();
  }

  override _write(
    chunk: Buffer,
    _encoding: BufferEncoding,
    done: (error?: Error | null) => void,
  ): void {
    this.socket.send(Buffer.concat([Buffer.of(DATA), chunk]), done);
  }

  override _final(done: (error?: Error | null) => void): void {
    // The protocol has no half-close.
    this.socket.close();
    done();
  }

  override _destroy(
    error: Error | null,
    done: (error?: Error | null) => void,
  ): void {
    clearTimeout(this.#idle);
    this.socket.terminate();
    done(error);
  }

  #receive(frame: Buffer): void {
    const [channel] = frame;
    const head = this.#head.get(channel);
    if (head === undefined) return;
    const data = frame.subarray(1 + head);
    this.#head.set(channel, Math.max(0, head - (frame.length - 1)));
    if (data.length === 0) return;
    if (channel === ERROR) {
      const message = truncateMessage(data.toString('utf8'));
      this.destroy(new GatewayError('unreachable', `${message}`));
    } else if (!this.push(data)) {
      this.socket.pause();
    }
  }
}

const PROTOCOL = 'v4.channel.k8s.io';
/** Larger than any frame that TLS and Kubernetes produce. */
const MAX_FRAME_BYTES = 1024 * 1024;

/** A port of a pod. */
export interface PodPort {
  cluster: ClusterDetails;
  namespace: string;
  pod: string;
  port: number;
  /** The credential to name in errors. Default: `probe`. */
  use?: CredentialUse;
}

/**
 * Opens a port-forward to one port. client-node's `PortForward` cannot abort a
 * handshake, and hides why the API server refused one.
 */
export function openPodStream(
  connection: Connection,
  { cluster, namespace, pod, port, use = 'probe' }: PodPort,
  timeoutMs: number,
): Promise<PodStream> {
  const path = ['api', 'v1', 'namespaces', namespace, 'pods', pod];
  const url = webSocketUrl(connection, [...path, 'portforward'], {
    ports: String(port),
  });
  return new Promise((resolve, reject) => {
    const socket = new WebSocket(url, PROTOCOL, {
      headers: connection.headers,
      ...connection.tls,
      handshakeTimeout: timeoutMs,
      maxPayload: MAX_FRAME_BYTES,
      perMessageDeflate: false,
    });
    const fail = (error: unknown) => {
      reject(unreachableError(error, cluster));
      socket.terminate();
    };
    socket.on('unexpected-response', (_request, response) => {
      errorFromResponse(response, { cluster, use }).then(fail, fail);
    });
    socket.on('error', fail);
    socket.once('open', () => {
      socket.off('error', fail);
      resolve(new PodStream(socket));
    });
  });
}
