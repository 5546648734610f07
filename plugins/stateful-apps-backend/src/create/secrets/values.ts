import { SecretNeed } from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod';
import { KubeObject } from '../../gateway/kubeObject';
import { createAuthority } from '../certificates/authority';
import { CertificatePair } from '../certificates/keys';
import {
  issueServerCertificate,
  ServerNames,
} from '../certificates/serverCertificate';

/**
 * The decoded contents of a Secret. Never log them or return them from the API.
 */
export type SecretValues = Record<string, string>;

/**
 * Generates the ACL management token, both as a Consul config file for the
 * servers and as a plain value for the `consul` CLI.
 */
function generateBootstrapToken(crypto: Crypto): SecretValues {
  const token = crypto.randomUUID();
  const tokens = { initial_management: token, agent: token };
  return { 'acl.json': JSON.stringify({ acl: { tokens } }), token };
}

/** AES-256, the strongest cipher that Consul's gossip supports. */
const BYTES = 32;

/** Generates the gossip encryption key, as a Consul config file. */
function generateGossipKey(crypto: Crypto): SecretValues {
  const key = crypto.getRandomValues(new Uint8Array(BYTES));
  const encrypt = Buffer.from(key).toString('base64');
  return { 'gossip.json': JSON.stringify({ encrypt }) };
}

export async function generateSecretValues(options: {
  need: SecretNeed;
  /** The signing CA. Required only for a server certificate. */
  authority: CertificatePair | undefined;
  crypto: Crypto;
  /** Milliseconds since the epoch. */
  now: number;
}): Promise<SecretValues> {
  const { need, authority, crypto, now } = options;
  switch (need.purpose) {
    case 'gossip-key':
      return generateGossipKey(crypto);
    case 'bootstrap-token':
      return generateBootstrapToken(crypto);
    case 'certificate-authority': {
      const pair = await createAuthority({ ...need, crypto, now });
      return { 'tls.crt': pair.certificate, 'tls.key': pair.privateKey };
    }
    case 'server-certificate': {
      if (!authority)
        throw new Error(`The CA ${need.authority} does not exist yet`);
      const names: ServerNames = need;
      const pair = await issueServerCertificate({
        ...need,
        authority,
        names,
        crypto,
        now,
      });
      return {
        'ca.crt': authority.certificate,
        'tls.crt': pair.certificate,
        'tls.key': pair.privateKey,
      };
    }
    default:
      throw new Error(`Unknown Secret ${JSON.stringify(need)}`);
  }
}

/** The keys that each kind of Secret must have. */
export const SECRET_KEYS: Record<SecretNeed['purpose'], string[]> = {
  'gossip-key': ['gossip.json'],
  'certificate-authority': ['tls.crt', 'tls.key'],
  'server-certificate': ['ca.crt', 'tls.crt', 'tls.key'],
  'bootstrap-token': ['acl.json', 'token'],
};

const dataSchema = z.record(z.string(), z.base64());

/** Decodes a Secret, or names its first missing key. */
export function readSecretValues(
  purpose: SecretNeed['purpose'],
  secret: KubeObject,
): { values: SecretValues } | { missing: string } {
  const { data = {} } = dataSchema.safeParse(secret.data);
  const values: SecretValues = {};
  for (const key of SECRET_KEYS[purpose]) {
    if (!data[key]) return { missing: key };
    values[key] = Buffer.from(data[key], 'base64').toString('utf8');
  }
  return { values };
}

/** Matches keys, tokens and PEM lines. Shorter words are none of these. */
const PIECES = /[A-Za-z0-9+/=-]{16,}/g;

/**
 * Admission webhooks can quote the object that they reject, so messages must be
 * redacted.
 */
export function redactSecretValues(text: string, values: SecretValues): string {
  return Object.values(values)
    .flatMap(value => [
      value,
      Buffer.from(value).toString('base64'),
      ...(value.match(PIECES) ?? []),
    ])
    .reduce((rest, value) => rest.replaceAll(value, '<hidden>'), text);
}
