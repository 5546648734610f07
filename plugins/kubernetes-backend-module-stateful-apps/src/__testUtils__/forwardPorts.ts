import { IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';

/** Kubernetes' WebSocket port-forward, from any pod to one loopback port. */
export function forwardPorts(port: () => number) {
  const sockets = new WebSocketServer({
    noServer: true,
    handleProtocols: offered =>
      offered.has('v4.channel.k8s.io') && 'v4.channel.k8s.io',
  });
  const frame = (channel: number, data: Buffer | string) =>
    Buffer.concat([Buffer.of(channel), Buffer.from(data)]);
  const upgrade = (request: IncomingMessage, stream: Duplex, head: Buffer) =>
    sockets.handleUpgrade(request, stream, head, socket => {
      const target = connect(port(), '127.0.0.1');
      // Each channel begins with the port's number.
      for (const channel of [0, 1])
        socket.send(frame(channel, Buffer.of(1, 0)));
      socket.on('message', data => {
        target.write((data as Buffer).subarray(1));
      });
      socket.on('close', () => target.destroy());
      target.on('data', data => socket.send(frame(0, data)));
      target.on('error', error => socket.send(frame(1, error.message)));
      target.on('close', () => socket.close());
    });
  return { sockets, upgrade };
}
