import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import http from 'node:http';
import { Duplex } from 'node:stream';
import tls from 'node:tls';
import { Connection, isTlsVerified } from '../../apiServer/connection';
import { TunnelEndpoints } from './explainFailure';

/**
 * Without TLS to the server itself, a token is as safe as the way to the API
 * server. Throws `untrusted` where that one may be listened to.
 */
export function requireSecureTransport(
  connection: Connection,
  { pod, at }: TunnelEndpoints,
): void {
  if (isTlsVerified(connection)) return;
  throw new GatewayError(
    'untrusted',
    `The token of ${at} was not sent: ${pod} has no TLS, and the API server's certificate is not verified. Set caData for this cluster, and remove skipTLSVerify.`,
  );
}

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

/** Longer than the 10 s in which the servers of a watched app are asked again. */
const IDLE_MS = 15_000;
/** As many as questions to one server go out at once. */
const MAX_IDLE = 5;

/** A way to one member; requests with the same key share its connections. */
export interface Tunnel {
  key: string;
  open(): Promise<Duplex>;
}

/** Options of a request that goes through a tunnel. */
export interface TunnelRequestOptions extends http.RequestOptions {
  tunnel: Tunnel;
}

/** Sends HTTP through tunnels, and keeps them open between questions that follow each other. */
export class TunnelAgent extends http.Agent {
  constructor() {
    super({ keepAlive: true, maxFreeSockets: MAX_IDLE, timeout: IDLE_MS });
  }

  override getName(options?: object): string {
    return tunnelOf(options).key;
  }

  override createConnection(
    options: http.ClientRequestArgs,
    callback?: (error: Error | null, stream: Duplex) => void,
  ): undefined {
    tunnelOf(options)
      .open()
      .then(
        stream => callback?.(null, stream),
        error => callback?.(error, undefined!),
      );
  }
}

/** Node hands the options of a request on as they are. */
function tunnelOf(options: object | undefined): Tunnel {
  return (options as TunnelRequestOptions).tunnel;
}
