import { SecretValues } from './SecretValues';

/** AES-256, the strongest that Consul's gossip takes. */
const BYTES = 32;

/** A new key with which servers encrypt their gossip, as a file of Consul's configuration. */
export function generateGossipKey(crypto: Crypto): SecretValues {
  const key = crypto.getRandomValues(new Uint8Array(BYTES));
  const encrypt = Buffer.from(key).toString('base64');
  return { 'gossip.json': JSON.stringify({ encrypt }) };
}
