import { duplexPair } from 'node:stream';
import tls from 'node:tls';
import { makeCompanyCas } from '../../__testUtils__/makeCertificates';
import { explainFailure } from './explainFailure';
import { secureStream, TlsIdentity } from './TunnelAgent';

const EXPIRED = -60_000;
const { root, own, sibling } = makeCompanyCas();

/** The result of a handshake with a server that presents these certificates. */
async function handshake(
  key: string,
  chain: string[],
  given: Partial<TlsIdentity> = {},
): Promise<string> {
  const identity = { serverName: 'server.dc1.consul', ca: own.ca(), ...given };
  const [near, far] = duplexPair();
  tls.createServer({ key, cert: chain.join('') }).emit('connection', far);
  const endpoints = { ...identity, pod: 'consul-0', port: 8501, at: 'entry' };
  return secureStream(near, identity)
    .then(
      () => 'trusted',
      error => explainFailure(error, endpoints).message,
    )
    .finally(() => [near, far].forEach(it => it.destroy()));
}

describe('an intermediate CA', () => {
  it.each([
    ['alone', []],
    ['with that CA', [own.ca()]],
    ['with its whole chain', [own.ca(), root]],
  ])('verifies a certificate that is sent %s', async (_, chain) => {
    expect(await handshake(own.key, [own.cert(), ...chain])).toBe('trusted');
  });

  it.each([
    ['alone', []],
    ['with its whole chain', [sibling.ca(), root]],
    ['with the trusted CA', [sibling.ca(), own.ca(), root]],
  ])("refuses a sibling's certificate that is sent %s", async (_, chain) => {
    expect(await handshake(sibling.key, [sibling.cert(), ...chain])).toMatch(
      'not signed by a trusted CA',
    );
  });

  it('is not trusted unless it is configured', async () => {
    expect(
      await handshake(own.key, [own.cert(), own.ca()], { ca: undefined }),
    ).toMatch('not signed by a trusted CA');
  });

  it('still requires the name', async () => {
    expect(
      await handshake(own.key, [own.cert()], { serverName: 'other' }),
    ).toMatch('not for other');
  });

  it('refuses an expired certificate, and expires itself', async () => {
    expect(await handshake(own.key, [own.cert(EXPIRED)])).toMatch('expired');
    expect(
      await handshake(own.key, [own.cert()], { ca: own.ca(EXPIRED) }),
    ).toMatch('expired');
  });
});
