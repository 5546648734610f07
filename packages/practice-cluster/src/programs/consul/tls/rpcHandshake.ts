import { TlsSettings } from './TlsSettings';
import { verifyCertificate } from './verifyCertificate';

/** The error that each side of a failed handshake sees. */
export interface HandshakeFailure {
  client: string;
  server: string;
}

/**
 * Connects a client to a server's RPC port, as both are configured; undefined
 * when they agree. `serverName` is the name that the server must have.
 */
export function rpcHandshake(
  client: TlsSettings,
  server: TlsSettings,
  serverName: string,
  now: number,
): HandshakeFailure | undefined {
  if (!client.verifyOutgoing) {
    return server.verifyIncoming
      ? {
          client: 'EOF',
          server: 'Non-TLS connection attempted with VerifyIncoming set',
        }
      : undefined;
  }
  if (!server.certificate) {
    return {
      client: 'remote error: tls: unrecognized name',
      server: 'tls: no certificates configured',
    };
  }
  const name = client.verifyServerHostname ? serverName : undefined;
  const distrust = verifyCertificate(
    server.certificate,
    client.authorities,
    now,
    name,
  );
  if (distrust) {
    return {
      client: `tls: failed to verify certificate: ${distrust}`,
      server: 'remote error: tls: bad certificate',
    };
  }
  if (!server.verifyIncoming) return undefined;
  if (!client.certificate) {
    return {
      client: 'remote error: tls: certificate required',
      server: "tls: client didn't provide a certificate",
    };
  }
  const stranger = verifyCertificate(
    client.certificate,
    server.authorities,
    now,
  );
  if (!stranger) return undefined;
  return {
    client: 'remote error: tls: bad certificate',
    server: `tls: failed to verify certificate: ${stranger}`,
  };
}
