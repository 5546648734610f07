import { Duplex } from 'node:stream';
import { WebSocket } from 'ws';
import { serveStream } from '../../programs/serveStream';
import { PodRuntime } from '../../types';
import { frameOf } from './frameOf';
import { PortForwardRequest } from './parsePortForward';

/** Channels per port: an even one for data, an odd one for errors. */
const CHANNELS = 2;

/**
 * Port-forward over a WebSocket, as kubelets have it: each port has two
 * channels, and each of them begins with the port's number.
 */
export class PortForwardSession {
  private readonly connections = new Map<number, Duplex>();

  static start(
    socket: WebSocket,
    request: PortForwardRequest,
    runtime: PodRuntime,
  ): void {
    const session = new PortForwardSession(socket, request, runtime);
    request.ports.forEach((port, index) =>
      session.connect(port, index * CHANNELS),
    );
  }

  private constructor(
    private readonly socket: WebSocket,
    private readonly request: PortForwardRequest,
    private readonly runtime: PodRuntime,
  ) {
    socket.on('message', data => {
      const frame = frameOf(data);
      this.connections.get(frame[0])?.push(frame.subarray(1));
    });
    socket.on('close', () => {
      for (const stream of this.connections.values()) stream.destroy();
    });
    // A client that disconnects midway is not a server error.
    socket.on('error', () => socket.terminate());
  }

  private connect(port: number, channel: number) {
    const { namespace, pod } = this.request;
    const number = Buffer.alloc(2);
    number.writeUInt16LE(port);
    this.send(channel, number);
    this.send(channel + 1, number);
    const listener = () => this.runtime.connect(namespace, pod, port);
    try {
      const first = listener();
      const stream = this.open(channel, () => {
        try {
          return listener() === first;
        } catch {
          // The pod is gone, or nothing listens on the port any more.
          return false;
        }
      });
      serveStream(first, port, stream);
    } catch (error) {
      const { message } = error as Error;
      this.send(
        channel + 1,
        `error forwarding port ${port} to pod ${pod}, uid : ${message}`,
      );
      this.close(channel);
    }
  }

  private open(channel: number, isThere: () => boolean): Duplex {
    const stream = new Duplex({
      // Input is buffered without backpressure, because requests are short.
      read: () => {},
      write: (chunk, _encoding, done) => {
        this.send(channel, chunk);
        done();
      },
      final: done => {
        done();
        stream.destroy();
      },
    });
    const push = stream.push.bind(stream);
    // Closes the stream once the listening process has exited.
    stream.push = chunk => {
      if (isThere()) return push(chunk);
      stream.destroy();
      return false;
    };
    // TLS itself reports its failures to the client.
    stream.on('error', () => {});
    stream.on('close', () => this.close(channel));
    this.connections.set(channel, stream);
    return stream;
  }

  /** Closes the socket when its last port closes. */
  private close(channel: number) {
    this.connections.delete(channel);
    if (this.connections.size === 0) this.socket.close(1000);
  }

  private send(channel: number, data: Buffer | string) {
    if (this.socket.readyState !== WebSocket.OPEN) return;
    this.socket.send(Buffer.concat([Buffer.of(channel), Buffer.from(data)]));
  }
}
