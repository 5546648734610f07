import { generateKeyPairSync } from 'node:crypto';
import forge from 'node-forge';

/**
 * A CA, a server certificate for 127.0.0.1 and Consul's default name, and a
 * client certificate, all PEM.
 */
export function makeCertificates(serverName = 'server.dc1.consul') {
  const authority = makeKey();
  const ca = sign('ca', authority, authority, 'ca', [
    { name: 'basicConstraints', cA: true },
  ]);
  const serverKey = makeKey();
  const clientKey = makeKey();
  return {
    ca,
    server: {
      key: serverKey.pem,
      cert: sign('server', serverKey, authority, 'ca', [
        {
          name: 'subjectAltName',
          altNames: [
            { type: 7, ip: '127.0.0.1' },
            { type: 2, value: serverName },
          ],
        },
      ]),
    },
    client: {
      key: clientKey.pem,
      cert: sign('admin', clientKey, authority, 'ca', []),
    },
  };
}

/** A root CA with two intermediate CAs, each of which issues server certificates. */
export function makeCompanyCas() {
  const rootKey = makeKey();
  const isCa = [{ name: 'basicConstraints', cA: true }];
  const intermediate = (name: string) => {
    const [key, serverKey] = [makeKey(), makeKey()];
    const names = {
      name: 'subjectAltName',
      altNames: [{ type: 2, value: 'server.dc1.consul' }],
    };
    return {
      ca: (validMs?: number) => sign(name, key, rootKey, 'root', isCa, validMs),
      key: serverKey.pem,
      cert: (validMs?: number) =>
        sign('server', serverKey, key, name, [names], validMs),
    };
  };
  return {
    root: sign('root', rootKey, rootKey, 'root', isCa),
    own: intermediate('own'),
    sibling: intermediate('sibling'),
  };
}

function makeKey() {
  // Node's key generator, because node-forge's takes seconds.
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const pem = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
  const key = forge.pki.privateKeyFromPem(pem);
  return { pem, key, publicKey: forge.pki.setRsaPublicKey(key.n, key.e) };
}

type Key = ReturnType<typeof makeKey>;

function sign(
  subject: string,
  key: Key,
  by: Key,
  issuer: string,
  extensions: object[],
  validMs = 3600_000,
): string {
  const certificate = forge.pki.createCertificate();
  certificate.publicKey = key.publicKey;
  certificate.serialNumber = String(Math.floor(Math.random() * 1e9) + 1);
  certificate.validity.notBefore = new Date(Date.now() - 3600_000);
  certificate.validity.notAfter = new Date(Date.now() + validMs);
  certificate.setSubject([{ name: 'commonName', value: subject }]);
  certificate.setIssuer([{ name: 'commonName', value: issuer }]);
  certificate.setExtensions(extensions);
  certificate.sign(by.key, forge.md.sha256.create());
  return forge.pki.certificateToPem(certificate);
}
