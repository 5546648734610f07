import {
  createCipheriv,
  createDecipheriv,
  hkdfSync,
  randomBytes,
} from 'node:crypto';

const ALGORITHM = 'aes-256-gcm';
const KEY_BYTES = 32;
const KEY_ID_BYTES = 8;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** Identifies a chunk and its backup. */
export interface ChunkPlace {
  repairId: string;
  name: string;
  number: number;
  isLast: boolean;
}

/**
 * Encrypts one backup in chunks. Each chunk is authenticated with its position,
 * so none can be altered, swapped, dropped or cut off. Each backup has its own
 * key, so the chunk number can be the nonce.
 */
export class BackupCipher {
  /** Hexadecimal. Stored with the backup. */
  readonly salt: string;
  readonly #key: Buffer;

  /** @param salt - the salt of an existing backup. */
  constructor(secret: string, salt = randomBytes(KEY_BYTES).toString('hex')) {
    this.salt = salt;
    const info = 'stateful-apps repair backup';
    this.#key = Buffer.from(
      hkdfSync('sha256', secret, Buffer.from(salt, 'hex'), info, KEY_BYTES),
    );
  }

  seal(plain: Uint8Array, place: ChunkPlace): Buffer {
    const cipher = createCipheriv(ALGORITHM, this.#key, nonceOf(place), {
      authTagLength: TAG_BYTES,
    }).setAAD(nameOf(place));
    return Buffer.concat([
      cipher.update(plain),
      cipher.final(),
      cipher.getAuthTag(),
    ]);
  }

  /** @throws Error if the chunk was not sealed for this position. */
  open(sealed: Buffer, place: ChunkPlace): Buffer {
    const end = Math.max(sealed.length - TAG_BYTES, 0);
    const decipher = createDecipheriv(ALGORITHM, this.#key, nonceOf(place), {
      authTagLength: TAG_BYTES,
    })
      .setAAD(nameOf(place))
      .setAuthTag(sealed.subarray(end));
    return Buffer.concat([
      decipher.update(sealed.subarray(0, end)),
      decipher.final(),
    ]);
  }
}

/** Identifies a key in rows and messages without revealing it. */
export function keyIdOf(secret: string): string {
  const info = 'stateful-apps repair backup key id';
  return Buffer.from(
    hkdfSync('sha256', secret, '', info, KEY_ID_BYTES),
  ).toString('hex');
}

function nonceOf({ number }: ChunkPlace): Buffer {
  const nonce = Buffer.alloc(NONCE_BYTES);
  nonce.writeUInt32BE(number, NONCE_BYTES - 4);
  return nonce;
}

function nameOf({ repairId, name, number, isLast }: ChunkPlace): Buffer {
  return Buffer.from(JSON.stringify([repairId, name, number, isLast]));
}
