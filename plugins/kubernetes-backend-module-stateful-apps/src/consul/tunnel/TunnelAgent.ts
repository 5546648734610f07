import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import http from 'node:http';
import { Duplex } from 'node:stream';
import tls from 'node:tls';
import { Connection, isTlsVerified } from '../../apiServer/connection';
import { TunnelEndpoints } from './explainFailure';

/**
 * Without TLS to the server, only the connection to the API server protects a
 * token. Throws `untrusted` if that connection is not verified.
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

/** The CA to trust and the client certificate to present. */
export interface TlsIdentity {
  /** The name that the server's certificate must have. */
  serverName: string;
  ca?: string;
  cert?: string;
  key?: string;
  /** Accepts any certificate, as `pods/proxy` does. Never set it if a token is sent. */
  skipVerify?: boolean;
  /** Default: HTTP/1.1. */
  ALPNProtocols?: string[];
}

/** Starts TLS over a stream. Resolves when the handshake has succeeded. */
export function secureStream(
  stream: Duplex,
  { serverName, skipVerify, ...identity }: TlsIdentity,
): Promise<tls.TLSSocket> {
  return new Promise((resolve, reject) => {
    const socket = tls.connect({
      socket: stream,
      servername: serverName,
      ALPNProtocols: ['http/1.1'],
      ...identity,
      // Like Consul, trust a configured CA even if it is an intermediate one.
      allowPartialTrustChain: identity.ca !== undefined,
      // Set explicitly, so that NODE_TLS_REJECT_UNAUTHORIZED has no effect.
      rejectUnauthorized: !skipVerify,
    });
    // Never removed, so that a later error is not uncaught. The socket's user
    // handles it.
    socket.on('error', reject);
    socket.once('secureConnect', () => resolve(socket));
  });
}

/**
 * Longer than the probe interval of a viewed app, also on a slow API server, so
 * that probes reuse their connections.
 */
const IDLE_MS = 35_000;
/** The number of concurrent requests in one probe of a server. */
const MAX_IDLE = 5;

/** A route to one member. Requests with the same key share connections. */
export interface Tunnel {
  key: string;
  open(): Promise<Duplex>;
}

/** Options of a request that goes through a tunnel. */
export interface TunnelRequestOptions extends http.RequestOptions {
  tunnel: Tunnel;
}

/** Sends HTTP through tunnels, and keeps them open between requests. */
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

/** Node passes a request's options to its agent unchanged. */
function tunnelOf(options: object | undefined): Tunnel {
  return (options as TunnelRequestOptions).tunnel;
}
