import {
  createServer,
  IncomingMessage,
  Server,
  ServerResponse,
} from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { Duplex } from 'node:stream';
import { HttpHandler } from './Network';
import { TlsListener } from './TlsListener';

/** Caches one server per listener, or per TLS settings for an HTTPS port. */
const servers = new WeakMap<object, Server>();

/**
 * Connects a stream of bytes to what listens on a port: HTTP, within TLS where
 * the port speaks it. Ports of other protocols end the connection.
 */
export function serveStream(
  listener: unknown,
  port: number,
  stream: Duplex,
): void {
  const key =
    listener instanceof TlsListener ? listener.tls : (listener as object);
  let server = servers.get(key);
  if (!server) {
    if (listener instanceof TlsListener) server = secureServer(listener, port);
    else if (typeof listener === 'function') {
      server = createServer(answerBy(listener as HttpHandler, 'http', port));
    }
    if (!server) {
      stream.destroy();
      return;
    }
    servers.set(key, server);
  }
  server.emit('connection', stream);
}

function secureServer({ tls, handler }: TlsListener, port: number): Server {
  const { certificate, privateKey, authorities, verifyIncoming } = tls;
  const server = createSecureServer(
    {
      cert: certificate?.toString(),
      key: privateKey,
      ca: authorities.map(String),
      requestCert: verifyIncoming,
      rejectUnauthorized: verifyIncoming,
    },
    answerBy(handler, 'https', port),
  );
  // A failed handshake, such as an untrusted or missing certificate, is not a
  // server error.
  server.on('tlsClientError', () => {});
  return server;
}

function answerBy(
  handler: HttpHandler,
  scheme: 'http' | 'https',
  port: number,
) {
  return async (request: IncomingMessage, response: ServerResponse) => {
    const { method = 'GET', url: path = '/' } = request;
    const headers: Record<string, string> = Object.create(null);
    for (const [name, value] of Object.entries(request.headers)) {
      headers[name] = String(value);
    }
    const body = await buffer(request).catch(() => undefined);
    if (!body) return;
    handler({ method, scheme, port, path, headers, body }, answer => {
      if (response.destroyed) return;
      response.writeHead(answer.status, answer.headers);
      response.end(answer.body);
    });
  };
}
