import { SecretNeed } from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod';
import { createAuthority } from '../certificates/authority';
import { CertificatePair } from '../certificates/keys';
import {
  issueServerCertificate,
  ServerNames,
} from '../certificates/serverCertificate';
import { KubeObject } from '../write/objects';

/** What a Secret holds: texts by key, not encoded. Never logged, never part of an answer. */
export type SecretValues = Record<string, string>;

/**
 * A new token that may do everything in a Consul cluster with ACLs: as a file
 * of Consul's configuration, which every server begins with, and by itself for
 * the `consul` command.
 */
function generateBootstrapToken(crypto: Crypto): SecretValues {
  const token = crypto.randomUUID();
  const tokens = { initial_management: token, agent: token };
  return { 'acl.json': JSON.stringify({ acl: { tokens } }), token };
}

/** AES-256, the strongest that Consul's gossip takes. */
const BYTES = 32;

/** A new key with which servers encrypt their gossip, as a file of Consul's configuration. */
function generateGossipKey(crypto: Crypto): SecretValues {
  const key = crypto.getRandomValues(new Uint8Array(BYTES));
  const encrypt = Buffer.from(key).toString('base64');
  return { 'gossip.json': JSON.stringify({ encrypt }) };
}

/** New values for a Secret; those of a server's certificate are made by the authority. */
export async function generateSecretValues(options: {
  need: SecretNeed;
  /** Only for a server's certificate. */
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

/** What each of our Secrets has to hold. */
export const SECRET_KEYS: Record<SecretNeed['purpose'], string[]> = {
  'gossip-key': ['gossip.json'],
  'certificate-authority': ['tls.crt', 'tls.key'],
  'server-certificate': ['ca.crt', 'tls.crt', 'tls.key'],
  'bootstrap-token': ['acl.json', 'token'],
};

const dataSchema = z.record(z.string(), z.base64());

/** What a Secret holds, or which of its keys is not there. */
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

/** Keys, tokens and lines of PEM; short enough words are none of them. */
const PIECES = /[A-Za-z0-9+/=-]{16,}/g;

/** Admission webhooks may quote what they refuse; keys and tokens are never part of what we tell. */
export function redactSecretValues(text: string, values: SecretValues): string {
  return Object.values(values)
    .flatMap(value => [
      value,
      Buffer.from(value).toString('base64'),
      ...(value.match(PIECES) ?? []),
    ])
    .reduce((rest, value) => rest.replaceAll(value, '<hidden>'), text);
}
