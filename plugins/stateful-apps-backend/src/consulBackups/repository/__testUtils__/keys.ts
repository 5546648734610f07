import { createHash } from 'node:crypto';

const ALPHABET = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l';
const GENERATOR = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];

/** An age identity that is derived from a number, and thus no secret. */
export function testKey(seed: number): string {
  const scalar = createHash('sha256').update(`test key ${seed}`).digest();
  return bech32('age-secret-key-', scalar).toUpperCase();
}

function bech32(prefix: string, data: Buffer): string {
  const bits = [...data].map(byte => byte.toString(2).padStart(8, '0'));
  const words = bits
    .join('')
    .match(/.{1,5}/g)!
    .map(word => parseInt(word.padEnd(5, '0'), 2));
  const codes = [...Buffer.from(prefix)];
  let sum = 1;
  for (const word of [
    ...codes.map(code => code >> 5),
    0,
    ...codes.map(code => code & 31),
    ...words,
    ...Array(6).fill(0),
  ]) {
    const top = sum >> 25;
    sum = ((sum & 0x1ffffff) << 5) ^ word;
    for (const [i, term] of GENERATOR.entries()) {
      if ((top >> i) & 1) sum ^= term;
    }
  }
  const checksum = [25, 20, 15, 10, 5, 0].map(at => ((sum ^ 1) >> at) & 31);
  const text = [...words, ...checksum].map(word => ALPHABET[word]).join('');
  return `${prefix}1${text}`;
}
