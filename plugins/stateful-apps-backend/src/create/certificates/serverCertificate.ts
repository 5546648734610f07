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
import { CertificatePair } from './CertificatePair';
import { generateKeyPair, readKey, SIGNATURE, writeKey } from './keys';
import { ServerNames } from './ServerNames';
import { subjectOf } from './subjectOf';
import { validity } from './validity';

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
