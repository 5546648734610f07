import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request as httpRequest } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { stringify } from 'yaml';
import { CONSUL_ENDPOINTS } from '../testing/consulEndpoints.mjs';
import { loadContexts } from './loadContexts.mjs';
import { startProxy } from './startProxy.mjs';

const TOKEN = 'backstage-only';
const PROBE_TOKEN = 'gateway-only';
const folder = mkdtempSync(join(tmpdir(), 'kubeconfig-proxy-'));
const seen = [];
const open = new Set();
let apiServer;
let closeProxies = () => {};
const urls = new Map();

/** A credential plugin that gives as its token what it was told, in base64url. */
function plugin(settings) {
  return {
    exec: {
      apiVersion: 'client.authentication.k8s.io/v1',
      command: process.execPath,
      args: [
        '-e',
        `const { apiVersion, kind, spec } = JSON.parse(process.env.KUBERNETES_EXEC_INFO);
         const token = Buffer.from(JSON.stringify(spec)).toString('base64url');
         console.log(JSON.stringify({ apiVersion, kind, status: { token } }))`,
      ],
      ...settings,
    },
  };
}

/** What such a plugin was told. */
function readToken(authorization) {
  const token = authorization.replace(/^Bearer /, '');
  return JSON.parse(Buffer.from(token, 'base64url').toString());
}

function kubeconfig(server) {
  const file = join(folder, 'config');
  writeFileSync(join(folder, 'token'), 'from-a-file\n');
  writeFileSync(join(folder, 'ca.crt'), 'an authority');
  writeFileSync(
    file,
    stringify({
      clusters: [
        { name: 'c', cluster: { server } },
        { name: 'below', cluster: { server: `${server}/k8s/clusters/one` } },
        { name: 'gone', cluster: { server: 'http://127.0.0.1:1' } },
        {
          name: 'described',
          cluster: {
            server,
            'certificate-authority': 'ca.crt',
            'tls-server-name': 'api.example.com',
            extensions: [
              { name: 'other', extension: { of: 'nobody' } },
              {
                name: 'client.authentication.k8s.io/exec',
                extension: { garden: 'shop' },
              },
            ],
          },
        },
      ],
      users: [
        { name: 'token', user: { token: 'in-the-file' } },
        { name: 'file', user: { tokenFile: 'token' } },
        { name: 'basic', user: { username: 'eva', password: 'x' } },
        {
          name: 'other',
          user: {
            token: 'in-the-file',
            as: 'eva',
            'as-uid': '42',
            'as-groups': ['readers', 'guests'],
            'as-user-extra': { 'example.com/scopes': ['view', 'list'] },
          },
        },
        { name: 'plugin', user: plugin() },
        { name: 'informed', user: plugin({ provideClusterInfo: true }) },
        {
          name: 'broken',
          user: { exec: { command: 'no-such-program-anywhere' } },
        },
      ],
      contexts: ['token', 'file', 'basic', 'other', 'plugin', 'broken']
        .map(user => ({ name: user, context: { cluster: 'c', user } }))
        .concat([
          { name: 'anonymous', context: { cluster: 'c' } },
          { name: 'below', context: { cluster: 'below', user: 'token' } },
          { name: 'gone', context: { cluster: 'gone', user: 'token' } },
          {
            name: 'informed',
            context: { cluster: 'described', user: 'informed' },
          },
        ]),
    }),
  );
  return file;
}

before(async () => {
  apiServer = createServer((request, response) => {
    const { url, headers, headersDistinct } = request;
    seen.push({ url, headers, headersDistinct });
    open.add(request);
    response.on('close', () => open.delete(request));
    if (request.url.includes('watch=1')) {
      response.write('{"type":"ADDED"}\n');
      return;
    }
    response.writeHead(200, { 'content-type': 'application/json' });
    response.end('{"kind":"PodList"}');
  });
  apiServer.listen(0, '127.0.0.1');
  await once(apiServer, 'listening');
  const contexts = loadContexts(
    kubeconfig(`http://127.0.0.1:${apiServer.address().port}`),
  );
  const proxies = [];
  for (const context of contexts) {
    const proxy = await startProxy(context, {
      read: TOKEN,
      probe: PROBE_TOKEN,
    });
    proxies.push(proxy);
    urls.set(context.name, proxy.url);
  }
  closeProxies = () => proxies.forEach(({ close }) => close());
});

after(() => {
  closeProxies();
  apiServer.closeAllConnections();
  apiServer.close();
  rmSync(folder, { recursive: true });
});

function ask(context, path, { token = TOKEN, ...init } = {}) {
  return fetch(urls.get(context) + path, {
    ...init,
    headers: { authorization: `Bearer ${token}`, ...init.headers },
  });
}

test('each context authenticates in its own way, and Backstage is not heard', async () => {
  for (const [context, authorization] of [
    ['token', 'Bearer in-the-file'],
    ['file', 'Bearer from-a-file'],
    ['basic', `Basic ${Buffer.from('eva:x').toString('base64')}`],
    ['anonymous', undefined],
  ]) {
    seen.length = 0;
    const response = await ask(context, '/api/v1/pods?limit=5', {
      headers: { cookie: 'backstage', 'accept-encoding': 'gzip' },
    });
    assert.equal(response.status, 200, context);
    assert.deepEqual(await response.json(), { kind: 'PodList' });
    assert.equal(seen[0].url, '/api/v1/pods?limit=5');
    assert.equal(seen[0].headers.authorization, authorization, context);
    assert.equal(seen[0].headers.cookie, undefined);
    assert.equal(seen[0].headers['accept-encoding'], undefined);
  }
});

test('a credential plugin is told of its cluster where it wants to be', async () => {
  seen.length = 0;
  for (const context of ['plugin', 'informed']) {
    const response = await ask(context, '/api/v1/pods');
    assert.equal(response.status, 200, context);
  }
  assert.deepEqual(
    seen.map(({ headers }) => readToken(headers.authorization)),
    [
      { interactive: false },
      {
        interactive: false,
        cluster: {
          server: `http://127.0.0.1:${apiServer.address().port}`,
          'tls-server-name': 'api.example.com',
          'certificate-authority-data': btoa('an authority'),
          config: { garden: 'shop' },
        },
      },
    ],
  );
});

test('a user who acts as somebody else does so with groups, uid and extras', async () => {
  seen.length = 0;
  const response = await ask('other', '/api/v1/pods', {
    headers: { 'impersonate-user': 'admin', 'impersonate-group': 'admins' },
  });
  assert.equal(response.status, 200);
  const [{ headers, headersDistinct }] = seen;
  assert.equal(headers.authorization, 'Bearer in-the-file');
  const impersonated = Object.entries(headersDistinct).filter(([name]) =>
    name.startsWith('impersonate-'),
  );
  assert.deepEqual(Object.fromEntries(impersonated), {
    'impersonate-user': ['eva'],
    'impersonate-uid': ['42'],
    'impersonate-group': ['readers', 'guests'],
    'impersonate-extra-example.com%2fscopes': ['view', 'list'],
  });
});

test('requests one after the other share a connection, also when an idle one was closed', async () => {
  const sockets = [];
  const note = socket => sockets.push(socket);
  await (await ask('token', '/api/v1/pods')).text();
  apiServer.on('connection', note);
  for (let turn = 0; turn < 3; turn += 1) {
    await (await ask('token', '/api/v1/pods')).text();
  }
  assert.equal(sockets.length, 0);

  apiServer.closeIdleConnections();
  const again = await ask('token', '/api/v1/pods');
  assert.equal(again.status, 200);
  await again.text();
  assert.equal(sockets.length, 1);
  apiServer.off('connection', note);
});

test('a server below a path keeps its path', async () => {
  seen.length = 0;
  await ask('below', '/api/v1/pods');
  assert.equal(seen[0].url, '/k8s/clusters/one/api/v1/pods');
});

test('without the token nothing reaches the cluster', async () => {
  seen.length = 0;
  for (const token of ['', 'wrong', `${TOKEN}x`]) {
    assert.equal((await ask('token', '/api/v1/pods', { token })).status, 401);
  }
  assert.equal(seen.length, 0);
});

test('writes and Secrets are refused with a sentence, and never reach the cluster', async () => {
  seen.length = 0;
  const write = await ask('token', '/api/v1/namespaces/x/pods/y', {
    method: 'DELETE',
  });
  assert.equal(write.status, 405);
  assert.match((await write.json()).message, /DELETE is not allowed/);
  assert.equal((await ask('token', '/api/v1/secrets')).status, 405);
  assert.equal(seen.length, 0);
});

test('members are asked with the token of the gateway alone', async () => {
  seen.length = 0;
  const member = '/api/v1/namespaces/x/pods/http:consul-0:8500/proxy';
  const leader = `${member}/v1/status/leader`;
  const refused = await ask('token', leader);
  assert.equal(refused.status, 405);
  assert.match((await refused.json()).message, /gateway of stateful apps/);
  const keys = `${member}/v1/kv/?recurse`;
  assert.equal((await ask('token', keys, { token: PROBE_TOKEN })).status, 405);
  assert.equal(seen.length, 0);
  for (const endpoint of Object.values(CONSUL_ENDPOINTS)) {
    const path = member + endpoint;
    const { status } = await ask('token', path, { token: PROBE_TOKEN });
    assert.equal(status, 200, endpoint);
  }
});

test('a connection into a container is refused', async () => {
  seen.length = 0;
  const { port } = new URL(urls.get('token'));
  const request = httpRequest({
    port,
    host: '127.0.0.1',
    path: '/api/v1/namespaces/x/pods/y/exec?command=sh',
    headers: {
      authorization: `Bearer ${TOKEN}`,
      connection: 'Upgrade',
      upgrade: 'websocket',
    },
  });
  request.end();
  const [response] = await once(request, 'response');
  assert.equal(response.statusCode, 405);
  response.setEncoding('utf8');
  assert.match(
    (await response.toArray()).join(''),
    /exec, attach and port-forward are not allowed/,
  );
  assert.equal(seen.length, 0);
});

test('a watch comes line by line, and leaves nothing open when its reader goes', async () => {
  const leave = new AbortController();
  const response = await ask('token', '/api/v1/pods?watch=1', {
    signal: leave.signal,
  });
  const { value } = await response.body.getReader().read();
  assert.equal(Buffer.from(value).toString(), '{"type":"ADDED"}\n');
  assert.equal(open.size, 1);
  leave.abort();
  const deadline = Date.now() + 5_000;
  while (open.size > 0 && Date.now() < deadline) {
    await new Promise(resolve => setTimeout(resolve, 10));
  }
  assert.equal(open.size, 0);
});

test('what cannot be reached or authenticated says so', async () => {
  const gone = await ask('gone', '/api/v1/pods');
  assert.equal(gone.status, 503);
  assert.match((await gone.json()).message, /cannot be reached/);
  const broken = await ask('broken', '/api/v1/pods');
  assert.equal(broken.status, 401);
  assert.match(
    (await broken.json()).message,
    /Cannot get a credential for .* "broken": .*no-such-program-anywhere/,
  );
});

test('a file that is no kubeconfig is refused in one sentence', () => {
  const file = join(folder, 'other');
  for (const [text, expected] of [
    ['{', /is not a kubeconfig/],
    ['kind: Config', /has no contexts/],
    [
      'contexts: [{name: a, context: {cluster: lost, user: u}}]',
      /No context in .* refers to a defined cluster/,
    ],
  ]) {
    writeFileSync(file, text);
    assert.throws(() => loadContexts(file, () => {}), {
      name: 'Problem',
      message: expected,
    });
  }
  assert.throws(() => loadContexts(join(folder, 'missing'), () => {}), {
    name: 'Problem',
    message: /There is no kubeconfig at/,
  });
});

test('a context without a cluster is left out and named, the others stay', () => {
  const file = join(folder, 'stale');
  writeFileSync(
    file,
    `contexts:
  - {name: stale, context: {cluster: gone, user: u}}
  - {name: kept, context: {cluster: here, user: u}}
clusters: [{name: here, cluster: {server: 'http://127.0.0.1:1'}}]
`,
  );
  const said = [];
  const contexts = loadContexts(file, sentence => said.push(sentence));
  assert.deepEqual(
    contexts.map(({ context }) => context),
    ['kept'],
  );
  assert.match(said.join(), /^skipping context "stale": .* its cluster$/);
});
