import {
  BasicConstraintsExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  SubjectKeyIdentifierExtension,
  X509CertificateGenerator,
} from '@peculiar/x509';
import { CertificatePair } from './CertificatePair';
import { generateKeyPair, SIGNATURE, writeKey } from './keys';
import { subjectOf } from './subjectOf';
import { validity } from './validity';

/** An authority outlives its servers' certificates many times over, as a new one has to reach every server and client at once. */
const DAYS = 3650;

/**
 * The certificate authority of one cluster. It signs servers only, never
 * another authority.
 */
export async function createAuthority(options: {
  commonName: string;
  namespace: string;
  crypto: Crypto;
  /** Milliseconds since the epoch. */
  now: number;
}): Promise<CertificatePair> {
  const { commonName, namespace, crypto, now } = options;
  const keys = await generateKeyPair(crypto);
  const certificate = await X509CertificateGenerator.createSelfSigned(
    {
      name: subjectOf(commonName, namespace),
      keys,
      signingAlgorithm: SIGNATURE,
      ...validity(now, DAYS),
      extensions: [
        new BasicConstraintsExtension(true, 0, true),
        new KeyUsagesExtension(
          KeyUsageFlags.keyCertSign + KeyUsageFlags.cRLSign,
          true,
        ),
        await SubjectKeyIdentifierExtension.create(
          keys.publicKey,
          false,
          crypto,
        ),
      ],
    },
    crypto,
  );
  return {
    certificate: `${certificate.toString('pem')}\n`,
    privateKey: await writeKey(crypto, keys.privateKey),
  };
}
