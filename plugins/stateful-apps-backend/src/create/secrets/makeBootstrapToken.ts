import { SecretValues } from './SecretValues';

/**
 * A new token that may do everything in a Consul cluster with ACLs: as a file
 * of Consul's configuration, which every server begins with, and by itself for
 * the `consul` command.
 */
export function generateBootstrapToken(crypto: Crypto): SecretValues {
  const token = crypto.randomUUID();
  const tokens = { initial_management: token, agent: token };
  return { 'acl.json': JSON.stringify({ acl: { tokens } }), token };
}
