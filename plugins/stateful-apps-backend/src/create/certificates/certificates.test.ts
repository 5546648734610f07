import { generateKeyPairSync, X509Certificate } from 'crypto';
import { once } from 'events';
import { AddressInfo } from 'net';
import tls from 'tls';
import released from './__fixtures__/issued-by-0.10.0.json';
import { checkAuthority, createAuthority } from './authority';
import { CertificatePair } from './keys';
import { issueServerCertificate, renewalReason } from './serverCertificate';

const NOW = Date.now();
const DAY_MS = 86_400_000;
const names = {
  dnsNames: ['server.dc1.consul', 'localhost', 'consul-client.course.svc'],
  ipAddresses: ['127.0.0.1'],
};
const app = { namespace: 'course', commonName: 'consul CA', crypto };

/**
 * Connects a client to a server that requires mTLS, and returns what each side
 * sees.
 */
async function dial(
  server: CertificatePair,
  authority: string,
  options: { servername: string; client?: CertificatePair; ca?: string },
): Promise<{ client: string; server: string }> {
  const listener = tls.createServer({
    cert: server.certificate,
    key: server.privateKey,
    ca: authority,
    requestCert: true,
    rejectUnauthorized: true,
  });
  listener.on('secureConnection', socket => socket.end('welcome'));
  const taken = once(listener, 'secureConnection').then(() => 'taken');
  const refused = once(listener, 'tlsClientError').then(([{ code }]) => code);
  listener.listen(0, '127.0.0.1');
  await once(listener, 'listening');
  let text = '';
  try {
    const socket = tls.connect({
      host: '127.0.0.1',
      port: (listener.address() as AddressInfo).port,
      servername: options.servername,
      ca: options.ca ?? authority,
      cert: options.client?.certificate,
      key: options.client?.privateKey,
    });
    for await (const chunk of socket) text += chunk;
  } catch (error: any) {
    text = error.code;
  }
  listener.close();
  return { client: text, server: await Promise.race([taken, refused]) };
}

describe('certificates', () => {
  let authority: CertificatePair;
  let server: CertificatePair;

  beforeAll(async () => {
    authority = await createAuthority({ ...app, now: NOW });
    server = await issueServerCertificate({
      ...app,
      authority,
      names,
      now: NOW,
    });
  });

  const servername = 'server.dc1.consul';

  it('connect servers and clients of the same CA', async () => {
    const { certificate } = authority;
    expect(
      await dial(server, certificate, { servername, client: server }),
    ).toEqual({ client: 'welcome', server: 'taken' });
  });

  it('make clients reject a server with another name or CA', async () => {
    const { certificate } = authority;
    const other = await createAuthority({ ...app, now: NOW });
    const misnamed = await dial(server, certificate, {
      servername: 'server.dc2.consul',
      client: server,
    });
    expect(misnamed.client).toBe('ERR_TLS_CERT_ALTNAME_INVALID');
    const stranger = await dial(server, certificate, {
      servername,
      client: server,
      ca: other.certificate,
    });
    expect(stranger.client).toBe('SELF_SIGNED_CERT_IN_CHAIN');
  });

  it('make servers reject clients with another CA or no certificate', async () => {
    const { certificate } = authority;
    const other = await createAuthority({ ...app, now: NOW });
    const client = await issueServerCertificate({
      ...app,
      authority: other,
      names,
      now: NOW,
    });
    const stranger = await dial(server, certificate, { servername, client });
    expect(stranger.server).not.toBe('taken');
    expect(stranger.client).not.toBe('welcome');
    const nobody = await dial(server, certificate, { servername });
    expect(nobody.server).toBe('ERR_SSL_PEER_DID_NOT_RETURN_A_CERTIFICATE');
    expect(nobody.client).not.toBe('welcome');
  });

  it('have the extensions that Go requires', async () => {
    const ca = new X509Certificate(authority.certificate);
    const leaf = new X509Certificate(server.certificate);
    expect(ca.ca).toBe(true);
    expect(leaf.ca).toBe(false);
    expect(leaf.checkIssued(ca)).toBe(true);
    expect(leaf.verify(ca.publicKey)).toBe(true);
    expect(leaf.publicKey.asymmetricKeyDetails).toEqual({
      namedCurve: 'prime256v1',
    });
    // serverAuth and clientAuth.
    expect(leaf.keyUsage?.sort()).toEqual([
      '1.3.6.1.5.5.7.3.1',
      '1.3.6.1.5.5.7.3.2',
    ]);
    expect(leaf.subjectAltName).toBe(
      'DNS:server.dc1.consul, DNS:localhost, DNS:consul-client.course.svc, IP Address:127.0.0.1',
    );
    expect(leaf.issuer).toBe(ca.subject);
    expect(ca.subject).toBe('O=stateful-apps\nOU=course\nCN=consul CA');
  });

  it.each([0, 3600])('last as long as a CA of %i days', async days => {
    const late = NOW + days * DAY_MS;
    const last = await issueServerCertificate({
      ...app,
      authority,
      names,
      now: late,
    });
    expect(new X509Certificate(last.certificate).validTo).toBe(
      new X509Certificate(authority.certificate).validTo,
    );
  });

  it('are reissued for changed names or another CA', async () => {
    const asked = {
      certificate: server.certificate,
      authority: authority.certificate,
      names,
      crypto,
      now: NOW,
    };
    expect(await renewalReason(asked)).toBeUndefined();
    const turned = { ...names, dnsNames: [...names.dnsNames].reverse() };
    expect(await renewalReason({ ...asked, names: turned })).toBeUndefined();
    // A new certificate would expire with the CA too.
    expect(
      await renewalReason({ ...asked, now: NOW + 3649 * DAY_MS }),
    ).toBeUndefined();
    const more = { ...names, dnsNames: [...names.dnsNames, 'consul.example'] };
    expect(await renewalReason({ ...asked, names: more })).toMatch(/names/);
    const other = await createAuthority({ ...app, now: NOW });
    expect(
      await renewalReason({ ...asked, authority: other.certificate }),
    ).toMatch(/another CA/);
  });
});

describe('certificates that 0.10.0 issued', () => {
  const now = Date.parse('2027-06-01');

  it('are kept until their names change or their CA expires', async () => {
    const asked = { ...released, names, crypto, now };
    expect(await renewalReason(asked)).toBeUndefined();
    expect(
      await renewalReason({ ...asked, names: { ...names, ipAddresses: [] } }),
    ).toMatch(/names/);
    expect(checkAuthority(released.authority, now)).toEqual({});
    expect(checkAuthority(released.authority, now + 3650 * DAY_MS)).toEqual({
      problem: 'the CA expired at 2036-12-29T00:00:00.000Z',
    });
  });

  it('are reissued with the name and the key ID of their CA', async () => {
    // The fixture has no key, so another one signs.
    const keys = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const privateKey = `${keys.privateKey.export({ type: 'pkcs8', format: 'pem' })}`;
    const { certificate } = await issueServerCertificate({
      ...app,
      authority: { certificate: released.authority, privateKey },
      names,
      now,
    });
    const leaf = new X509Certificate(certificate);
    expect(leaf.checkIssued(new X509Certificate(released.authority))).toBe(
      true,
    );
    expect(leaf.verify(keys.publicKey)).toBe(true);
    expect(
      await renewalReason({ ...released, certificate, names, crypto, now }),
    ).toMatch(/another CA/);
  });
});
