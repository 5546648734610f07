import type { X509Certificate } from '@peculiar/x509';
import { loadX509 } from '../../lib/lazyLibraries';
import {
  CertificatePair,
  generateKeyPair,
  isWithinDays,
  readKey,
  SIGNATURE,
  subjectOf,
  validFrom,
  writeKey,
} from './keys';

/** The subject alternative names of the servers. */
export interface ServerNames {
  dnsNames: string[];
  ipAddresses: string[];
}

/**
 * Issues the certificate that all servers of a cluster share. Servers also
 * connect to each other, so it allows server and client authentication. It
 * lasts as long as its CA, because nothing renews it, and the CA's key is in the
 * same namespace.
 */
export async function issueServerCertificate(options: {
  authority: CertificatePair;
  commonName: string;
  namespace: string;
  names: ServerNames;
  crypto: Crypto;
  /** Milliseconds since the epoch. */
  now: number;
}): Promise<CertificatePair> {
  const { commonName, namespace, names, crypto, now } = options;
  const x509 = loadX509();
  const authority = new x509.X509Certificate(options.authority.certificate);
  const signingKey = await readKey(crypto, options.authority.privateKey);
  const keys = await generateKeyPair(crypto);
  const certificate = await x509.X509CertificateGenerator.create(
    {
      subject: subjectOf(commonName, namespace),
      issuer: authority.subjectName,
      publicKey: keys.publicKey,
      signingKey,
      signingAlgorithm: SIGNATURE,
      notBefore: validFrom(now),
      notAfter: authority.notAfter,
      extensions: [
        new x509.BasicConstraintsExtension(false, undefined, true),
        new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
        new x509.ExtendedKeyUsageExtension([
          x509.ExtendedKeyUsage.serverAuth,
          x509.ExtendedKeyUsage.clientAuth,
        ]),
        await x509.AuthorityKeyIdentifierExtension.create(
          authority.publicKey,
          false,
          crypto,
        ),
        await x509.SubjectKeyIdentifierExtension.create(
          keys.publicKey,
          false,
          crypto,
        ),
        new x509.SubjectAlternativeNameExtension([
          ...names.dnsNames.map(value => ({ type: 'dns' as const, value })),
          ...names.ipAddresses.map(value => ({ type: 'ip' as const, value })),
        ]),
      ],
    },
    crypto,
  );
  return {
    certificate: `${certificate.toString('pem')}\n`,
    privateKey: await writeKey(crypto, keys.privateKey),
  };
}

const RENEW_DAYS = 30;

/**
 * Why the existing CA must reissue the server certificate; `undefined` if it is
 * still good.
 *
 * @throws if either certificate cannot be parsed.
 */
export async function renewalReason(options: {
  /** PEM. */
  certificate: string;
  /** The CA certificate in PEM. */
  authority: string;
  names: ServerNames;
  crypto: Crypto;
  /** Milliseconds since the epoch. */
  now: number;
}): Promise<string | undefined> {
  const { names, crypto, now } = options;
  const x509 = loadX509();
  const certificate = new x509.X509Certificate(options.certificate);
  const authority = new x509.X509Certificate(options.authority);
  const signed = await certificate.verify(
    { publicKey: authority, signatureOnly: true },
    crypto,
  );
  if (!signed) return 'it was signed by another CA';
  if (
    certificate.notAfter < authority.notAfter &&
    isWithinDays(certificate.notAfter, now, RENEW_DAYS)
  ) {
    return `it expires at ${certificate.notAfter.toISOString()}`;
  }
  if (!hasNames(certificate, names)) return 'the server names have changed';
  return undefined;
}

function hasNames(certificate: X509Certificate, names: ServerNames): boolean {
  const actual = certificate
    .getExtension(loadX509().SubjectAlternativeNameExtension)
    ?.names.toJSON()
    .map(({ type, value }) => `${type} ${value}`);
  const wanted = [
    ...names.dnsNames.map(value => `dns ${value}`),
    ...names.ipAddresses.map(value => `ip ${value}`),
  ];
  return actual?.sort().join() === wanted.sort().join();
}
