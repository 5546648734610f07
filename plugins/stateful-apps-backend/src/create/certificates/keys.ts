import { PemConverter } from '@peculiar/x509';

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
