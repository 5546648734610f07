import { Command } from '../../Command';
import { finish } from '../../finish';

const KEY_BYTES = 32;

/** `consul keygen`: a key for the encryption of gossip. */
export const keygen: Command = context => {
  const hex = context.random.hex(KEY_BYTES * 2);
  const key = Buffer.from(hex, 'hex').toString('base64');
  return finish(context, 0, { stdout: `${key}\n` });
};
