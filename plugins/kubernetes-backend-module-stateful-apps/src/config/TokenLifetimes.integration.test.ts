import { mockServices } from '@backstage/backend-test-utils';
import { ANNOTATION_KUBERNETES_AUTH_PROVIDER } from '@backstage/plugin-kubernetes-common';
import { TokenLifetimes } from './TokenLifetimes';

const DAY = 86_400;

const jwt = claims =>
  `eyJhbGc.${Buffer.from(JSON.stringify(claims)).toString('base64url')}.canary`;

describe('TokenLifetimes', () => {
  const cluster = {
    name: 'prod',
    url: 'https://prod.example.com',
    authMetadata: {
      [ANNOTATION_KUBERNETES_AUTH_PROVIDER]: 'serviceAccount',
      serviceAccountToken: jwt({ exp: 365 * DAY }),
    },
  };
  const write = (at, text) => ({ token: { at, text } });
  const settings: any = {
    probe: { at: 'probe', text: 'not a JWT' },
    create: write('create', jwt({ exp: 1e300 })),
    repair: write('the repair setting', jwt({ exp: 20 * DAY, iat: 0 })),
    backup: write('backup', jwt({ sub: 'from a Secret' })),
  };

  it('lists the tokens that expire, and warns once a day before they do', async () => {
    const logger = mockServices.logger.mock();
    let days = 0;
    const lifetimes = new TokenLifetimes(logger, () => days * DAY * 1000);
    expect(await lifetimes.of(cluster, settings)).toEqual([
      { credential: 'read', expiresAt: '1971-01-01T00:00:00.000Z' },
      {
        credential: 'repair',
        expiresAt: '1970-01-21T00:00:00.000Z',
        issuedAt: '1970-01-01T00:00:00.000Z',
      },
    ]);

    for (days of [5, 7, 7.5, 19.9, 20]) await lifetimes.of(cluster, settings);
    expect(logger.warn.mock.calls.flat()).toEqual([
      expect.stringContaining('the repair setting expires at 1970-01-21'),
      expect.stringContaining('expires at'),
      expect.stringContaining('expired at'),
    ]);
    expect(logger.warn.mock.calls.join()).not.toContain('canary');
  });
});
