import { SecretNeed } from '@stateful-apps/backstage-plugin-common';
import { CertificatePair } from '../certificates/CertificatePair';
import { createAuthority } from '../certificates/authority';
import { issueServerCertificate } from '../certificates/serverCertificate';
import { ServerNames } from '../certificates/ServerNames';
import { generateBootstrapToken } from './makeBootstrapToken';
import { generateGossipKey } from './makeGossipKey';
import { SecretValues } from './SecretValues';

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
      if (!authority) throw new Error(`${need.authority} is not there yet`);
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
