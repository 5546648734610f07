import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { stringify } from 'yaml';
import { makeCertificates } from '../testing/makeCertificates.mjs';
import { loadContexts } from './loadContexts.mjs';
import { startProxy } from './startProxy.mjs';

const TOKENS = { read: 'backstage-only', probe: 'gateway-only' };
const { ca, server, client } = makeCertificates();
const folder = mkdtempSync(join(tmpdir(), 'kubeconfig-proxy-tls-'));
const proxies = new Map();
const served = [];
let apiServer;

const base64 = text => Buffer.from(text).toString('base64');

function write(name, text) {
  writeFileSync(join(folder, name), text, { mode: 0o600 });
  return name;
}

/** What a credential plugin prints that gives a certificate instead of a token. */
const CREDENTIAL = JSON.stringify({
  apiVersion: 'client.authentication.k8s.io/v1',
  kind: 'ExecCredential',
  status: { clientCertificateData: client.cert, clientKeyData: client.key },
});

/** Each context has its own way to trust the server, and to be known by it. */
function kubeconfig(url) {
  const clusters = {
    data: { server: url, 'certificate-authority-data': base64(ca) },
    files: { server: url, 'certificate-authority': write('ca.crt', ca) },
    foreign: {
      server: url,
      'certificate-authority-data': base64(makeCertificates().ca),
    },
    misnamed: {
      server: url,
      'certificate-authority-data': base64(ca),
      'tls-server-name': 'elsewhere',
    },
  };
  const users = {
    data: {
      'client-certificate-data': base64(client.cert),
      'client-key-data': base64(client.key),
    },
    files: {
      'client-certificate': write('client.crt', client.cert),
      'client-key': write('client.key', client.key),
    },
    plugin: {
      exec: {
        apiVersion: 'client.authentication.k8s.io/v1',
        command: 'cat',
        args: [join(folder, write('credential.json', CREDENTIAL))],
      },
    },
  };
  const contexts = {
    data: { cluster: 'data', user: 'data' },
    files: { cluster: 'files', user: 'files' },
    plugin: { cluster: 'data', user: 'plugin' },
    nobody: { cluster: 'data' },
    foreign: { cluster: 'foreign', user: 'data' },
    misnamed: { cluster: 'misnamed', user: 'data' },
  };
  const listed = (key, all) =>
    Object.entries(all).map(([name, each]) => ({ name, [key]: each }));
  const text = stringify({
    clusters: listed('cluster', clusters),
    users: listed('user', users),
    contexts: listed('context', contexts),
  });
  return join(folder, write('config', text));
}

before(async () => {
  apiServer = createServer(
    { ...server, ca, requestCert: true },
    ({ socket }, response) => {
      served.push(socket.getPeerCertificate().subject.CN);
      response.end('{"kind":"PodList"}');
    },
  );
  apiServer.listen(0, '127.0.0.1');
  await once(apiServer, 'listening');
  const file = kubeconfig(`https://127.0.0.1:${apiServer.address().port}`);
  for (const context of loadContexts(file, assert.fail)) {
    proxies.set(context.name, await startProxy(context, TOKENS));
  }
});

after(() => {
  for (const { close } of proxies.values()) close();
  apiServer.closeAllConnections();
  apiServer.close();
  rmSync(folder, { recursive: true });
});

function ask(context) {
  return fetch(`${proxies.get(context).url}/api/v1/pods`, {
    headers: { authorization: `Bearer ${TOKENS.read}` },
  });
}

test('a client certificate is shown, whether it is in the kubeconfig, in files or of a plugin', async () => {
  for (const context of ['data', 'files', 'plugin']) {
    served.length = 0;
    const response = await ask(context);
    assert.equal(response.status, 200, context);
    assert.deepEqual(await response.json(), { kind: 'PodList' });
    assert.deepEqual(served, ['admin'], context);
  }
});

test('a renewed client certificate replaces the earlier one', async () => {
  const file = kubeconfig(`https://127.0.0.1:${apiServer.address().port}`);
  const context = loadContexts(file, assert.fail).find(
    it => it.name === 'plugin',
  );
  proxies.set('renewed', await startProxy(context, TOKENS));
  const untrusted = makeCertificates().client;
  const status = {
    clientCertificateData: untrusted.cert,
    clientKeyData: untrusted.key,
    expirationTimestamp: '2020-01-01T00:00:00Z',
  };
  write('credential.json', JSON.stringify({ status }));
  assert.equal((await ask('renewed')).status, 503);
  write('credential.json', CREDENTIAL);
  assert.equal((await ask('renewed')).status, 200);
});

test('a context without a client certificate is not served, and shows none of another', async () => {
  served.length = 0;
  const response = await ask('nobody');
  assert.equal(response.status, 503);
  assert.match((await response.json()).message, /cannot be reached/);
  assert.deepEqual(served, []);
});

test('a server whose certificate is of another authority is refused with a sentence', async () => {
  served.length = 0;
  const response = await ask('foreign');
  assert.equal(response.status, 503);
  assert.match(
    (await response.json()).message,
    /^The certificate of the API server at 127\.0\.0\.1:\d+ is not trusted \(.+\); check the certificate authority .* "foreign" names\.$/,
  );
  assert.deepEqual(served, []);
});

test('a certificate for another name is refused, and its authority is not blamed', async () => {
  served.length = 0;
  const response = await ask('misnamed');
  assert.equal(response.status, 503);
  assert.match(
    (await response.json()).message,
    /^The certificate of the API server at 127\.0\.0\.1:\d+ is not trusted \(.+elsewhere.+\)\.$/,
  );
  assert.deepEqual(served, []);
});
