import { createHmac, hkdfSync } from 'node:crypto';
import { Config } from '@backstage/config';
import { loadAge } from '../../lib/lazyLibraries';

export const KEYS_SETTING = 'statefulApps.backups.keys';

/** The cipher runs on the event loop, so it gets at most this much at once. */
const SLICE_BYTES = 256 * 1024;

/** The age identities of `statefulApps.backups.keys`. The first encrypts, and all decrypt. */
export class Keyring {
  /** The public key that new backups are encrypted to. */
  readonly recipient: string;
  /** By recipient. */
  readonly #identities: ReadonlyMap<string, string>;

  /** Errors name a key by its position, never by its text. */
  static async fromConfig(config: Config): Promise<Keyring> {
    const value = config.getOptional(KEYS_SETTING) ?? [];
    const identities = new Map<string, string>();
    for (const [i, entry] of [value].flat().entries()) {
      const lines = typeof entry === 'string' ? identityLines(entry) : [];
      const invalid = (problem: string) =>
        new Error(
          `${KEYS_SETTING}[${i}] ${problem}. Use the line that starts with AGE-SECRET-KEY-1 in the output of age-keygen.`,
        );
      if (lines.length === 0) throw invalid('contains no key');
      for (const line of lines) {
        if (line.startsWith('AGE1')) throw invalid('is a public key');
        if (!line.startsWith('AGE-SECRET-KEY-1')) {
          throw invalid('is not an X25519 age identity');
        }
        const { identityToRecipient } = loadAge();
        // The library's error can quote the key, so it is dropped.
        const recipient = await identityToRecipient(line).catch(() => {
          throw invalid('is incomplete or mistyped');
        });
        identities.set(recipient, line);
      }
    }
    if (identities.size === 0) {
      throw new Error(
        `Backups require an encryption key. Create one with age-keygen and add it to ${KEYS_SETTING}. If the key comes from an environment variable, set the variable.`,
      );
    }
    return new Keyring(identities);
  }

  private constructor(identities: ReadonlyMap<string, string>) {
    this.#identities = identities;
    [this.recipient] = identities.keys();
  }

  has(recipient: string): boolean {
    return this.#identities.has(recipient);
  }

  encrypt(plaintext: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const { Encrypter } = loadAge();
    const encrypter = new Encrypter();
    encrypter.addRecipient(this.recipient);
    return pipeThrough(plaintext, stream => encrypter.encrypt(stream));
  }

  decrypt(
    ciphertext: AsyncIterable<Uint8Array>,
    recipient: string,
  ): AsyncGenerator<Uint8Array> {
    const { Decrypter } = loadAge();
    const decrypter = new Decrypter();
    decrypter.addIdentity(this.#identity(recipient));
    return pipeThrough(ciphertext, stream => decrypter.decrypt(stream));
  }

  /**
   * The HMAC of a manifest. Anyone who knows the recipient can create a valid
   * age file, but only the holder of the identity can compute this.
   */
  mac(text: string, recipient: string): string {
    const info = 'stateful-apps backup manifest';
    const key = hkdfSync('sha256', this.#identity(recipient), '', info, 32);
    return createHmac('sha256', Buffer.from(key)).update(text).digest('hex');
  }

  #identity(recipient: string): string {
    const identity = this.#identities.get(recipient);
    if (!identity) throw new Error(`No key is configured for ${recipient}`);
    return identity;
  }
}

/** Accepts a whole key file, also if YAML or a shell folded it into one line. */
function identityLines(text: string): string[] {
  return text
    .toUpperCase()
    .split(/[\r\n]+/)
    .flatMap(line =>
      line.trim().startsWith('#')
        ? (/^\s*# CREATED:.*\s(AGE-SECRET-KEY-\S+)\s*$/.exec(line)?.[1] ?? [])
        : line.split(/\s+/),
    )
    .filter(Boolean);
}

/** Runs bytes through a transform of web streams, with backpressure, and always closes the source. */
async function* pipeThrough(
  source: AsyncIterable<Uint8Array>,
  transform: (
    stream: ReadableStream<Uint8Array>,
  ) => Promise<ReadableStream<Uint8Array>>,
): AsyncGenerator<Uint8Array> {
  const slices = (async function* slice() {
    for await (const chunk of source) {
      for (let at = 0; at < chunk.length; at += SLICE_BYTES) {
        yield chunk.subarray(at, at + SLICE_BYTES);
      }
    }
  })();
  const input = new ReadableStream<Uint8Array>({
    async pull(controller) {
      const { done, value } = await slices.next();
      if (done) controller.close();
      else controller.enqueue(value);
    },
  });
  try {
    yield* await transform(input);
  } finally {
    // Not awaited: this waits for a pending read, and the source may be stalled.
    slices.return().catch(() => {});
  }
}
