const ALPHABET = 'bcdfghjklmnpqrstvwxz2456789';

/**
 * Kubernetes' hash of a pod template: 32-bit FNV-1a in decimal, mapped to
 * characters that cannot spell words.
 */
export function revisionHash(data: unknown, collisionCount: number): string {
  let hash = 0x811c9dc5;
  const text = JSON.stringify(data) + (collisionCount || '');
  for (const byte of new TextEncoder().encode(text)) {
    hash = Math.imul(hash ^ byte, 0x01000193) >>> 0;
  }
  return [...String(hash)]
    .map(digit => ALPHABET[digit.charCodeAt(0) % ALPHABET.length])
    .join('');
}
