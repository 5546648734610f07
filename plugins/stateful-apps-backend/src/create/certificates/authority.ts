import { loadX509 } from '../../lib/lazyLibraries';
import {
  CertificatePair,
  generateKeyPair,
  isWithinDays,
  SIGNATURE,
  subjectOf,
  validity,
  writeKey,
} from './keys';

/** The CA lasts long, because a new one must reach every server and client at once. */
const DAYS = 3650;

/** The CA of one cluster. It can sign leaf certificates only. */
export async function createAuthority(options: {
  commonName: string;
  namespace: string;
  crypto: Crypto;
  /** Milliseconds since the epoch. */
  now: number;
}): Promise<CertificatePair> {
  const { commonName, namespace, crypto, now } = options;
  const x509 = loadX509();
  const keys = await generateKeyPair(crypto);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned(
    {
      name: subjectOf(commonName, namespace),
      keys,
      signingAlgorithm: SIGNATURE,
      ...validity(now, DAYS),
      extensions: [
        new x509.BasicConstraintsExtension(true, 0, true),
        new x509.KeyUsagesExtension(
          x509.KeyUsageFlags.keyCertSign + x509.KeyUsageFlags.cRLSign,
          true,
        ),
        await x509.SubjectKeyIdentifierExtension.create(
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

/** Replacing a CA takes planning, because every client needs the new one. */
const EXPIRY_WARNING_DAYS = 365;

/**
 * Checks an existing CA: returns why it is unusable, or a warning that it
 * expires soon.
 */
export function checkAuthority(
  certificate: string,
  now: number,
): { problem?: string; warning?: string } {
  const x509 = loadX509();
  let end: Date;
  try {
    end = new x509.X509Certificate(certificate).notAfter;
  } catch (error) {
    return { problem: `its certificate cannot be read: ${error}` };
  }
  if (isWithinDays(end, now, 0)) {
    return { problem: `the CA expired at ${end.toISOString()}` };
  }
  if (!isWithinDays(end, now, EXPIRY_WARNING_DAYS)) return {};
  return {
    warning: `expires at ${end.toISOString()}, and so does every certificate that it signed. The CA is never renewed automatically. Plan to recreate the cluster, or to give all servers and clients a new CA.`,
  };
}
