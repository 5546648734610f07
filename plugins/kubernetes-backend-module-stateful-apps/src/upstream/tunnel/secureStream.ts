import { Duplex } from 'node:stream';
import tls from 'node:tls';

/** Whom to trust, and how to prove oneself. */
export interface TlsIdentity {
  /** The name that the server's certificate has to have. */
  serverName: string;
  ca?: string;
  cert?: string;
  key?: string;
  /** Accepts any certificate, as `pods/proxy` does. Never set it if a token is sent. */
  skipVerify?: boolean;
}

/** TLS within a stream; it is there once the server has proven who it is. */
export function secureStream(
  stream: Duplex,
  { serverName, skipVerify, ...identity }: TlsIdentity,
): Promise<tls.TLSSocket> {
  return new Promise((resolve, reject) => {
    const socket = tls.connect({
      socket: stream,
      servername: serverName,
      ...identity,
      // Whatever NODE_TLS_REJECT_UNAUTHORIZED says.
      rejectUnauthorized: !skipVerify,
      ALPNProtocols: ['http/1.1'],
    });
    // Kept for good: what breaks later is told to whoever uses it.
    socket.on('error', reject);
    socket.once('secureConnect', () => resolve(socket));
  });
}
