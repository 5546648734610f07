import 'reflect-metadata';
import { webcrypto } from 'node:crypto';
import {
  BasicConstraintsExtension,
  cryptoProvider,
  Name,
  SubjectAlternativeNameExtension,
  X509CertificateGenerator,
} from '@peculiar/x509';
import { Certificates } from '../consulSet';

const ALGORITHM = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
const FROM = new Date('2026-11-01T00:00:00Z');

/** Creates a CA and a server certificate signed by it. */
export async function makeCertificates(
  names: readonly string[] = ['server.dc1.consul', 'localhost'],
  until = '2027-11-01T00:00:00Z',
): Promise<Certificates> {
  cryptoProvider.set(webcrypto as Crypto);
  const notAfter = new Date(until);
  const usages: KeyUsage[] = ['sign', 'verify'];
  const makeKeys = () => webcrypto.subtle.generateKey(ALGORITHM, true, usages);
  const root = await makeKeys();
  const authority = await X509CertificateGenerator.createSelfSigned({
    name: 'CN=Test CA',
    keys: root as CryptoKeyPair,
    signingAlgorithm: ALGORITHM,
    notBefore: FROM,
    notAfter: new Date('2036-01-01T00:00:00Z'),
    extensions: [new BasicConstraintsExtension(true)],
  });
  const server = await makeKeys();
  const certificate = await X509CertificateGenerator.create({
    subject: new Name('CN=server.dc1.consul').toString(),
    issuer: authority.subject,
    publicKey: server.publicKey as CryptoKey,
    signingKey: root.privateKey as CryptoKey,
    signingAlgorithm: ALGORITHM,
    notBefore: FROM,
    notAfter,
    extensions: [
      new SubjectAlternativeNameExtension([
        ...names.map(value => ({ type: 'dns' as const, value })),
        { type: 'ip' as const, value: '127.0.0.1' },
      ]),
    ],
  });
  const key = await webcrypto.subtle.exportKey('pkcs8', server.privateKey);
  const body = Buffer.from(key)
    .toString('base64')
    .match(/.{1,64}/g)!;
  return {
    authority: authority.toString('pem'),
    certificate: certificate.toString('pem'),
    key: [
      '-----BEGIN PRIVATE KEY-----',
      ...body,
      '-----END PRIVATE KEY-----',
      '',
    ].join('\n'),
  };
}
