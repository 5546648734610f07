import { isError, toError } from '@backstage/errors';
import { GatewayError } from '@stateful-apps/backstage-plugin-node';
import { TLSSocket } from 'node:tls';

/** OpenSSL's names for what has to be changed where. */
const NOT_TLS = /WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|HTTP_REQUEST/;
const WANTS_CERTIFICATE = /ALERT_(CERTIFICATE_REQUIRED|HANDSHAKE_FAILURE)/;
const REFUSES_CERTIFICATE = /ALERT_|TLSV1_ALERT/;
const UNKNOWN_AUTHORITY = /SELF_SIGNED|UNABLE_TO_|SIGNATURE_FAILURE/;
const OUT_OF_DATE = /CERT_HAS_EXPIRED|CERT_NOT_YET_VALID/;
const UNREADABLE = /OSSL|PEM|ERR_CRYPTO|KEY_VALUES_MISMATCH/;

/** What a request through a tunnel failed of, and what to change; never what was sent. */
export function explainFailure(
  error: unknown,
  { pod, port, at, serverName }: TunnelEndpoints,
): GatewayError {
  if (error instanceof GatewayError) return error;
  // An aborted request fails with the signal's reason as its cause.
  if (isError(error) && error.cause instanceof GatewayError) return error.cause;
  const { code = '', message }: NodeJS.ErrnoException = toError(error);
  const untrusted = (words: string) =>
    new GatewayError('untrusted', words, { cause: error });
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID') {
    const names = certificateOf(error)?.subjectaltname;
    return untrusted(
      `The certificate of ${pod} is for ${
        names ?? 'no name'
      }, and not for ${serverName}; set serverName of ${at}.`,
    );
  }
  if (OUT_OF_DATE.test(code)) {
    return untrusted(
      `The certificate of ${pod} is out of date (${message}); renew it and restart the server.`,
    );
  }
  if (UNKNOWN_AUTHORITY.test(code)) {
    return untrusted(
      `The certificate of ${pod} is not signed by an authority that is trusted; set ca of ${at}.`,
    );
  }
  if (NOT_TLS.test(code)) {
    return untrusted(
      `Port ${port} of ${pod} does not speak TLS; set port of ${at} to that of the HTTPS API.`,
    );
  }
  if (WANTS_CERTIFICATE.test(code)) {
    return untrusted(
      `${pod} wants a certificate of the client; set clientCertificate of ${at}.`,
    );
  }
  if (REFUSES_CERTIFICATE.test(code)) {
    return untrusted(
      `${pod} refuses the certificate of the client (${code}); correct clientCertificate of ${at}.`,
    );
  }
  if (UNREADABLE.test(code)) {
    return untrusted(
      `ca or clientCertificate of ${at} cannot be used (${code}); both have to be PEM, and a key that of its certificate.`,
    );
  }
  return new GatewayError(
    'unreachable',
    `The connection to port ${port} of ${pod} broke off (${code || message}).`,
    { cause: error },
  );
}

/** Both ends of a tunnel, as a person would look for them. */
export interface TunnelEndpoints {
  pod: string;
  port: number;
  serverName: string;
  /** Where the access is configured. */
  at: string;
}

type PeerCertificate = ReturnType<TLSSocket['getPeerCertificate']>;

function certificateOf(error: unknown): PeerCertificate | undefined {
  return (error as { cert?: PeerCertificate }).cert;
}
