import type { JsonName } from '@peculiar/x509';
import { loadX509 } from '../../lib/lazyLibraries';

/** A certificate and its PKCS #8 key, both in PEM. */
export interface CertificatePair {
  certificate: string;
  privateKey: string;
}

const KEY = { name: 'ECDSA', namedCurve: 'P-256' } as const;

export const SIGNATURE = { name: 'ECDSA', hash: 'SHA-256' } as const;

/** Uses the curve P-256, which all common TLS libraries support. */
export function generateKeyPair(crypto: Crypto): Promise<CryptoKeyPair> {
  return crypto.subtle.generateKey(KEY, true, ['sign', 'verify']);
}

/** Encodes a private key as PKCS #8 in PEM. */
export async function writeKey(
  crypto: Crypto,
  key: CryptoKey,
): Promise<string> {
  const bytes = await crypto.subtle.exportKey('pkcs8', key);
  return `${loadX509().PemConverter.encode(bytes, 'PRIVATE KEY')}\n`;
}

/** Imports a private key for signing. */
export function readKey(crypto: Crypto, pem: string): Promise<CryptoKey> {
  const bytes = loadX509().PemConverter.decodeFirst(pem);
  return crypto.subtle.importKey('pkcs8', bytes, KEY, false, ['sign']);
}

/** The subject is informational: TLS clients check the alternative names. */
export function subjectOf(commonName: string, namespace: string): JsonName {
  return [{ O: ['stateful-apps'] }, { OU: [namespace] }, { CN: [commonName] }];
}

const DAY_MS = 86_400_000;

/** Allows for a node clock that is behind the backend's. */
const SKEW_MS = 5 * 60_000;

/** The start of a new certificate's validity. `now` is in milliseconds since the epoch. */
export function validFrom(now: number): Date {
  return new Date(now - SKEW_MS);
}

/** The validity period of a new certificate. */
export function validity(
  now: number,
  days: number,
): { notBefore: Date; notAfter: Date } {
  return {
    notBefore: validFrom(now),
    notAfter: new Date(now + days * DAY_MS),
  };
}

/** Also true for a time in the past. */
export function isWithinDays(instant: Date, now: number, days: number) {
  return instant.getTime() - now < days * DAY_MS;
}
