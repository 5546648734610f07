import { X509Certificate } from 'node:crypto';
import { HttpHandler } from './Network';

/** A port's TLS certificate and client verification settings. */
export interface ListenerTls {
  /** Undefined if the server has none; every handshake then fails. */
  certificate: X509Certificate | undefined;
  /** PEM. */
  privateKey: string | undefined;
  /** CAs whose client certificates are accepted. */
  authorities: readonly X509Certificate[];
  /** Whether a client has to show a certificate. */
  verifyIncoming: boolean;
}

/**
 * An HTTPS port. It uses the current TLS settings, which a reload can change.
 */
export class TlsListener {
  constructor(
    private readonly current: () => ListenerTls,
    readonly handler: HttpHandler,
  ) {}

  get tls(): ListenerTls {
    return this.current();
  }

  get certificate(): X509Certificate | undefined {
    return this.tls.certificate;
  }

  get requiresClientCertificate(): boolean {
    return this.tls.verifyIncoming;
  }
}
