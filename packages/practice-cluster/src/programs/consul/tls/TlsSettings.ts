import { X509Certificate } from 'node:crypto';

/** How one kind of connection uses TLS. */
export interface TlsSettings {
  /** The trusted CAs. */
  authorities: readonly X509Certificate[];
  /** Undefined if none is configured. */
  certificate: X509Certificate | undefined;
  /** The certificate's key, in PEM. */
  privateKey: string | undefined;
  /** Whether a client has to show a certificate. */
  verifyIncoming: boolean;
  /** Whether calls are made within TLS. */
  verifyOutgoing: boolean;
  /** Whether the server's certificate must name a server of this datacenter. */
  verifyServerHostname: boolean;
}
