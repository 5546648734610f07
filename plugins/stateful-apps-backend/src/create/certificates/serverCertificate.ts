import {
  AuthorityKeyIdentifierExtension,
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  SubjectAlternativeNameExtension,
  SubjectKeyIdentifierExtension,
  X509Certificate,
  X509CertificateGenerator,
} from '@peculiar/x509';
import {
  CertificatePair,
  generateKeyPair,
  isWithinDays,
  readKey,
  SIGNATURE,
  subjectOf,
  validity,
  writeKey,
} from './keys';

/** The names by which clients and servers may call a server. */
export interface ServerNames {
  dnsNames: string[];
  ipAddresses: string[];
}

/** As long as those that Consul's own command makes. */
const DAYS = 365;

/**
 * A certificate that all servers of one cluster share. They show it to
 * clients and to each other, hence it is one of a server and of a client. It
 * never outlives its authority.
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
  const authority = new X509Certificate(options.authority.certificate);
  const signingKey = await readKey(crypto, options.authority.privateKey);
  const keys = await generateKeyPair(crypto);
  const { notBefore, notAfter } = validity(now, DAYS);
  const certificate = await X509CertificateGenerator.create(
    {
      subject: subjectOf(commonName, namespace),
      issuer: authority.subjectName,
      publicKey: keys.publicKey,
      signingKey,
      signingAlgorithm: SIGNATURE,
      notBefore,
      notAfter: notAfter < authority.notAfter ? notAfter : authority.notAfter,
      extensions: [
        new BasicConstraintsExtension(false, undefined, true),
        new KeyUsagesExtension(KeyUsageFlags.digitalSignature, true),
        new ExtendedKeyUsageExtension([
          ExtendedKeyUsage.serverAuth,
          ExtendedKeyUsage.clientAuth,
        ]),
        await AuthorityKeyIdentifierExtension.create(
          authority.publicKey,
          false,
          crypto,
        ),
        await SubjectKeyIdentifierExtension.create(
          keys.publicKey,
          false,
          crypto,
        ),
        new SubjectAlternativeNameExtension([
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
 * Why a server's certificate has to be made anew by the authority that there
 * is; `undefined` while it serves.
 *
 * @throws where one of the two is no certificate.
 */
export async function renewalReason(options: {
  /** PEM. */
  certificate: string;
  /** PEM of the authority's certificate. */
  authority: string;
  names: ServerNames;
  crypto: Crypto;
  /** Milliseconds since the epoch. */
  now: number;
}): Promise<string | undefined> {
  const { names, crypto, now } = options;
  const certificate = new X509Certificate(options.certificate);
  const authority = new X509Certificate(options.authority);
  const signed = await certificate.verify(
    { publicKey: authority, signatureOnly: true },
    crypto,
  );
  if (!signed) return 'it was signed by another CA';
  if (isWithinDays(certificate.notAfter, now, RENEW_DAYS)) {
    return `it expires at ${certificate.notAfter.toISOString()}`;
  }
  if (!hasNames(certificate, names)) return 'the server names have changed';
  return undefined;
}

function hasNames(certificate: X509Certificate, names: ServerNames): boolean {
  const there = certificate
    .getExtension(SubjectAlternativeNameExtension)
    ?.names.toJSON()
    .map(({ type, value }) => `${type} ${value}`);
  const wanted = [
    ...names.dnsNames.map(value => `dns ${value}`),
    ...names.ipAddresses.map(value => `ip ${value}`),
  ];
  return there?.sort().join() === wanted.sort().join();
}
