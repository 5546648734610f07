import http from 'node:http';
import https from 'node:https';
import { AddressInfo, Socket } from 'node:net';
import { Duplex } from 'node:stream';

/** A scripted API server that records requests and counts open streams. */
export async function startUpstream(tls?: https.ServerOptions) {
  const sockets = new Set<Socket>();
  const seen: http.IncomingMessage[] = [];
  /** The request bodies received so far, in the order of `seen`. */
  const bodies: string[] = [];
  const answer: http.RequestListener = (_request, response) => {
    response.writeHead(404).end();
  };
  const upgrade: (
    request: http.IncomingMessage,
    socket: Duplex,
    head: Buffer,
  ) => void = (_request, socket) => socket.destroy();
  const state = { seen, bodies, answer, upgrade, openStreams: 0, url: '' };
  const listener: http.RequestListener = (request, response) => {
    const index = seen.push(request) - 1;
    bodies[index] = '';
    request.on('data', chunk => {
      bodies[index] += chunk;
    });
    state.openStreams += 1;
    response.on('close', () => {
      state.openStreams -= 1;
    });
    state.answer(request, response);
  };
  const server: http.Server | https.Server = tls
    ? https.createServer(tls, listener)
    : http.createServer(listener);
  server.on('upgrade', (request, socket, head) => {
    seen.push(request);
    bodies.push('');
    state.upgrade(request, socket, head);
  });
  server.on('connection', socket => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
  });
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  state.url = `${tls ? 'https' : 'http'}://127.0.0.1:${port}`;
  const stop = async () => {
    for (const socket of sockets) socket.destroy();
    await new Promise(resolve => server.close(resolve));
  };
  return Object.assign(state, { stop });
}
