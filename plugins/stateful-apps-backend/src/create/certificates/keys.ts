import { JsonName, PemConverter } from '@peculiar/x509';

/** A certificate and its key, both PEM; the key as PKCS #8. */
export interface CertificatePair {
  certificate: string;
  privateKey: string;
}

const KEY = { name: 'ECDSA', namedCurve: 'P-256' } as const;

/** How certificates are signed here. */
export const SIGNATURE = { name: 'ECDSA', hash: 'SHA-256' } as const;

/** A new pair of keys on the curve P-256, which every TLS library in use takes. */
export function generateKeyPair(crypto: Crypto): Promise<CryptoKeyPair> {
  return crypto.subtle.generateKey(KEY, true, ['sign', 'verify']);
}

/** A private key as PEM of PKCS #8. */
export async function writeKey(
  crypto: Crypto,
  key: CryptoKey,
): Promise<string> {
  const bytes = await crypto.subtle.exportKey('pkcs8', key);
  return `${PemConverter.encode(bytes, 'PRIVATE KEY')}\n`;
}

/** A private key, for signing. */
export function readKey(crypto: Crypto, pem: string): Promise<CryptoKey> {
  const bytes = PemConverter.decodeFirst(pem);
  return crypto.subtle.importKey('pkcs8', bytes, KEY, false, ['sign']);
}

/** Subjects tell people what a certificate is of; programs go by the alternative names. */
export function subjectOf(commonName: string, namespace: string): JsonName {
  return [{ O: ['stateful-apps'] }, { OU: [namespace] }, { CN: [commonName] }];
}

const DAY_MS = 86_400_000;

/** What a node's clock may be behind ours. */
const SKEW_MS = 5 * 60_000;

/** From which instant, in milliseconds since the epoch, a new certificate is valid for some days. */
export function validity(
  now: number,
  days: number,
): { notBefore: Date; notAfter: Date } {
  return {
    notBefore: new Date(now - SKEW_MS),
    notAfter: new Date(now + days * DAY_MS),
  };
}

/** Whether an instant is less than some days away, or past. */
export function isWithinDays(instant: Date, now: number, days: number) {
  return instant.getTime() - now < days * DAY_MS;
}
