import { X509Certificate } from 'node:crypto';
import http from 'node:http';
import https from 'node:https';
import { TLSSocket } from 'node:tls';
import { gzipSync } from 'node:zlib';
import { GatewayError, NO_TOKEN } from '@stateful-apps/backstage-plugin-node';
import { eventually } from '../__testUtils__/eventually';
import { forwardPorts } from '../__testUtils__/forwardPorts';
import { makeCertificates } from '../__testUtils__/makeCertificates';
import { outcomesOf } from '../__testUtils__/outcomesOf';
import { REPAIRS_ON } from '../__testUtils__/RepairHarness';
import { startStack } from '../__testUtils__/startStack';
import { startUpstream } from '../__testUtils__/startUpstream';
import { timeOutWhen } from '../__testUtils__/timeOutWhen';
import { requireSecureTransport } from './tunnel/TunnelAgent';

jest.setTimeout(60_000);

const TOKEN = '5f2b3c44-canary-token-9d1e';
const SELF = 'consul-agent-self';
const LEADER = 'consul-status-leader';
const FORWARD =
  '/api/v1/namespaces/course/pods/consul-0/portforward?ports=8501';

const PASTED = '5f2b3c44-0000-4000-8000-0123456789ab';

describe('members that require a token or certificate', () => {
  const { ca, server, client } = makeCertificates();
  const other = makeCertificates();
  let api: Awaited<ReturnType<typeof startUpstream>>;
  let consul: Awaited<ReturnType<typeof startUpstream>>;
  let plain: Awaited<ReturnType<typeof startUpstream>>;
  let stack: Awaited<ReturnType<typeof startStack>>;
  let target: string;
  const ports = forwardPorts(() => Number(new URL(target).port));

  beforeAll(async () => {
    api = await startUpstream();
    consul = await startUpstream({
      ...server,
      ca,
      requestCert: true,
      rejectUnauthorized: false,
    });
    plain = await startUpstream();
    const access = (name: string, more: object) => ({
      namespace: 'course',
      name,
      token: TOKEN,
      ca,
      ...more,
    });
    stack = await startStack({
      clusters: [{ name: 'one', url: api.url, authProvider: 'test' }],
      config: {
        permission: { enabled: true },
        statefulApps: {
          repair: REPAIRS_ON,
          clusters: [
            {
              name: 'one',
              probe: { serviceAccountToken: 'probing' },
              consul: [
                access('consul', {}),
                access('strange', { ca: other.ca }),
                access('unknown', {
                  ca: undefined,
                  serverName: 'server.dc1.consul',
                }),
                access('renamed', { serverName: 'server.eu.consul' }),
                access('spoilt', { ca: 'no certificate' }),
                access('encoded', { ca: btoa(ca) }),
                access('folded', { ca: ca.replaceAll('\n', ' ') }),
                access('misplaced', { token: undefined, tokenFile: PASTED }),
                access('mutual', {
                  token: undefined,
                  clientCertificate: client,
                }),
                access('both', { clientCertificate: client }),
                access('open', { allowPlainHttp: true }),
                access('free', { token: undefined }),
                access('moved', { port: 8509 }),
              ],
            },
          ],
        },
      },
    });
  });
  beforeEach(() => {
    target = consul.url;
    for (const { seen } of [api, consul, plain]) seen.length = 0;
    api.upgrade = ports.upgrade;
    api.answer = ({ url }, response) =>
      url?.includes('/proxy/')
        ? response.end('"by proxy"')
        : response.end(
            JSON.stringify({
              metadata: { uid: 'uid-0' },
              spec: { containers: [] },
              status: {},
            }),
          );
    consul.answer = (_request, response) => response.end('"by tunnel"');
    plain.answer = (_request, response) => response.end('"in the open"');
  });
  afterAll(async () => {
    await stack.stop();
    for (const each of [api, consul, plain]) await each.stop();
    ports.sockets.close();
  });

  const ask = async (
    app: string,
    operation = SELF,
    more: Record<string, string> = {},
  ) => {
    const parameters = new URLSearchParams({
      ...{
        operations: operation,
        app,
        uid: 'uid-0',
        scheme: 'https',
        port: '8501',
      },
      ...{ timeoutMs: '30000', maxBytes: '1000', ...more },
    });
    const response = await stack.get(
      `/clusters/one/namespaces/course/pods/consul-0/member?${parameters}`,
    );
    return (await outcomesOf(response))[0];
  };
  const failure = async (...args: Parameters<typeof ask>) =>
    (await ask(...args)).failure;
  const urls = () => api.seen.map(({ url }) => url);

  it('show when their certificate expires, without a CA and without a request', async () => {
    const { text } = await ask('nobody', 'tls-certificate');
    expect(JSON.parse(text!)).toEqual({
      notAfter: new X509Certificate(server.cert).validTo,
      fingerprint: new X509Certificate(server.cert).fingerprint256,
    });
    expect(consul.seen).toEqual([]);
  });

  it('get no token with the request for their cluster ID', async () => {
    expect((await ask('consul', 'consul-ca-roots')).text).toBe('"by proxy"');
    expect((await ask('both', 'consul-ca-roots')).text).toBe('"by tunnel"');
    expect(consul.seen).toHaveLength(1);
    expect(JSON.stringify(consul.seen[0].headers)).not.toContain(TOKEN);
  });

  it('get the token over end-to-end TLS, and only for requests that need it', async () => {
    expect(await ask('consul')).toMatchObject({
      status: 200,
      text: '"by tunnel"',
    });
    expect((await ask('consul', LEADER)).text).toBe('"by proxy"');
    expect((await ask('nobody')).text).toBe('"by proxy"');

    const [{ url, headers, socket }] = consul.seen;
    expect(url).toBe('/v1/agent/self');
    expect(headers['x-consul-token']).toBe(TOKEN);
    expect((socket as TLSSocket).getProtocol()).toMatch(/^TLSv1\.[23]$/);
    expect(urls().slice(0, 2)).toEqual([
      FORWARD,
      '/api/v1/namespaces/course/pods/consul-0',
    ]);
    for (const request of api.seen) {
      expect(request.headers.authorization).toBe('Bearer probing');
      expect(JSON.stringify([request.url, request.headers])).not.toContain(
        TOKEN,
      );
    }
  });

  it("are reached by tunnel even if global-agent replaces every request's agent", async () => {
    const { request } = http;
    const agent = new http.Agent();
    const replaced = (first: any, second?: any) =>
      second
        ? request(first, { ...second, agent })
        : request({ ...first, agent });
    const patched = jest
      .spyOn(http, 'request')
      .mockImplementation(replaced as typeof http.request);
    try {
      expect((await ask('consul')).text).toBe('"by tunnel"');
    } finally {
      patched.mockRestore();
    }
  });

  it('may compress responses, in which the token is still masked', async () => {
    consul.answer = (_request, response) =>
      response
        .writeHead(200, { 'Content-Encoding': 'gzip' })
        .end(gzipSync(`echo ${TOKEN}`));
    expect((await ask('consul')).text).toBe('echo <hidden>');
    expect(consul.seen[0].headers['accept-encoding']).toBe('gzip');
  });

  it('are queried again over the open connection', async () => {
    await ask('consul');
    await ask('consul');
    expect(consul.seen.length).toBe(2);
    expect(urls().filter(url => url === FORWARD).length).toBeLessThan(2);
  });

  it.each([
    ['strange', /not signed by a trusted CA.*Set ca of .*course\/strange/],
    ['unknown', /not signed by a trusted CA/],
    [
      'renamed',
      /is valid for .*server\.dc1\.consul.* not for server\.eu\.consul\. Set serverName/,
    ],
  ])(
    'get no request if their certificate cannot be verified (%s)',
    async (app, message) => {
      expect(await failure(app)).toMatchObject({
        reason: 'untrusted',
        message: expect.stringMatching(message),
      });
      expect(consul.seen).toEqual([]);
    },
  );

  it.each([
    ['spoilt', /^ca of .*spoilt'\] is damaged, .* no certificate/],
    ['misplaced', /^tokenFile of .* must be a path/],
  ])('get no request if a setting is unusable (%s)', async (app, pattern) => {
    const { message } = await failure(app);
    expect(message).toMatch(pattern);
    expect(message).not.toContain(PASTED);
    expect(consul.seen).toEqual([]);
  });

  it.each(['encoded', 'folded'])(
    'are verified with a CA that is %s',
    async app => {
      expect((await ask(app)).status).toBe(200);
    },
  );

  it('get no token without TLS, unless that is allowed and the API server is verified', async () => {
    target = plain.url;
    const open = { scheme: 'http', port: '8500' };
    expect(await failure('consul', SELF, open)).toMatchObject({
      reason: 'untrusted',
      message: expect.stringMatching(
        /In .*, set port .*, or set allowPlainHttp/,
      ),
    });
    // This port has no TLS.
    expect(await failure('moved', SELF, open)).toMatchObject({
      reason: 'untrusted',
      message: expect.stringMatching(/Port 8509 .* does not use TLS/),
    });
    expect(plain.seen).toEqual([]);

    expect((await ask('open', SELF, open)).text).toBe('"in the open"');
    expect(plain.seen[0].headers['x-consul-token']).toBe(TOKEN);
  });

  it('are queried over TLS if they serve both HTTP and HTTPS', async () => {
    const both = { scheme: 'http', port: '8500', tlsPort: '8501' };
    expect((await ask('open', SELF, both)).text).toBe('"by tunnel"');
  });

  it('get the client certificate with every request', async () => {
    consul.answer = ({ socket }, response) => {
      const tls = socket as TLSSocket;
      response.end(
        JSON.stringify(tls.authorized && tls.getPeerCertificate().subject.CN),
      );
    };
    for (const operation of [SELF, LEADER]) {
      expect((await ask('mutual', operation)).text).toBe('"admin"');
    }
    expect(consul.seen[0].headers['x-consul-token']).toBeUndefined();
  });

  it('are repaired without a token if none is configured, once their certificate is verified', async () => {
    const repair = async (app: string, command: object) => {
      const query = new URLSearchParams({
        ...{ podUid: 'uid-0', dataPath: '/consul/data' },
        ...{ app, scheme: 'https', port: '8501' },
      });
      const response = await stack.send(
        'PUT',
        `/clusters/one/repair/namespaces/course/pods/consul-0/containers/consul/command?${query}`,
        { body: command },
      );
      return (await response.json()).exitCode;
    };
    expect(await repair('free', { command: 'delete-marker' })).toBe(0);
    const [{ method, url, headers }] = consul.seen;
    expect([method, url]).toEqual(['DELETE', '/v1/kv/stateful-apps/repair']);
    expect(headers['x-consul-token']).toBeUndefined();

    // The read token is not used for repairs.
    const command = { command: 'check-rights', rights: ['key:write'] };
    for (const app of ['consul', 'nobody']) {
      expect(await repair(app, command)).toBe(NO_TOKEN);
    }
    expect(consul.seen).toHaveLength(1);

    // With ACLs enabled, an entry with only a CA also counts as having no
    // token.
    consul.answer = (_request, response) => response.end('[{"Allow":false}]');
    expect(await repair('free', command)).toBe(NO_TOKEN);
    consul.answer = (_request, response) =>
      response.writeHead(401).end('ACL support disabled');
    expect(await repair('free', command)).toBe(1);
  });

  it('fail with a clear error if the required client certificate is missing', async () => {
    const strict = https.createServer(
      { ...server, ca, requestCert: true, rejectUnauthorized: true },
      (_request, response) => response.end(),
    );
    await new Promise<void>(resolve => strict.listen(0, '127.0.0.1', resolve));
    const { port } = strict.address() as { port: number };
    target = `https://127.0.0.1:${port}`;
    expect(
      await failure('consul', SELF, { uid: 'uid-0', port: '8502' }),
    ).toMatchObject({
      reason: 'untrusted',
      message: expect.stringMatching(
        /requires a client certificate.*Set clientCertificate/,
      ),
    });
    strict.close();
  });

  it('are not queried if the pod was replaced', async () => {
    expect(await failure('consul', SELF, { uid: 'uid-9' })).toMatchObject({
      reason: 'conflict',
      message: expect.stringMatching(/was replaced: .*uid-0, not uid-9/),
    });
    expect(consul.seen).toEqual([]);
  });

  it('cannot be reached without the RBAC permission, or on a closed port', async () => {
    const words =
      'pods "consul-0" is forbidden: cannot create resource "pods/portforward"';
    api.upgrade = (_request, socket) => {
      const body = JSON.stringify({ message: words });
      socket.end(
        `HTTP/1.1 403 Forbidden\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
      );
    };
    expect(await failure('consul', SELF, { port: '8503' })).toMatchObject({
      reason: 'forbidden',
      message: words,
    });
    api.upgrade = ports.upgrade;
    target = 'https://127.0.0.1:1';
    expect(await failure('consul', SELF, { port: '8504' })).toMatchObject({
      reason: 'unreachable',
      message: expect.stringMatching(/ECONNREFUSED/),
    });
  });

  it('can return any response', async () => {
    const answers: Array<[http.RequestListener, GatewayError['reason']]> = [
      [(_, response) => response.end('x'.repeat(10_000_000)), 'too-large'],
      [
        (_, response) => {
          response.writeHead(200, { 'Content-Length': 100 });
          response.write('half of', () => response.destroy());
        },
        'unreachable',
      ],
      [({ socket }) => socket.end('no HTTP at all\r\n\r\n'), 'unreachable'],
    ];
    for (const [answer, reason] of answers) {
      consul.answer = answer;
      expect(await failure('consul')).toMatchObject({ reason });
    }
    consul.answer = ({ headers }, response) =>
      response.writeHead(403).end(`What is ${headers['x-consul-token']}?`);
    expect((await ask('consul')).text).toBe('What is <hidden>?');
  });

  it('leave no connection open if they do not respond', async () => {
    consul.answer = () => {};
    await eventually(() => consul.openStreams === 0);
    expect(
      await timeOutWhen(
        () => consul.openStreams === 1,
        ms => failure('consul', SELF, { timeoutMs: String(ms) }),
      ),
    ).toMatchObject({
      reason: 'timeout',
    });
    await eventually(() => consul.openStreams === 0);
    // The same if the API server never completes the upgrade.
    api.upgrade = (_request, socket) => socket.resume();
    expect(
      await failure('consul', SELF, { timeoutMs: '100', port: '8505' }),
    ).toMatchObject({ reason: 'timeout' });
  });
});

describe('a token without TLS to the server', () => {
  const ends = { pod: 'consul-0', port: 8500, serverName: '', at: 'here' };
  const to = (url: string, rejectUnauthorized: boolean) => () =>
    requireSecureTransport(
      { url, headers: {}, tls: { rejectUnauthorized } },
      ends,
    );

  it.each([
    ['https://10.0.0.1:6443', true],
    ['http://127.0.0.1:8001', false],
    ['https://127.0.0.1:6443', false],
    ['http://localhost:8001/prefix', true],
    ['http://[::1]:8001', true],
  ])('is sent to %s', (url, verified) => {
    expect(to(url, verified)).not.toThrow();
  });

  it.each([
    ['https://10.0.0.1:6443', false],
    ['http://10.0.0.1:8001', true],
    ['http://127.0.0.1.example.com', true],
  ])('is not sent to %s, which is not verified', (url, verified) => {
    expect(to(url, verified)).toThrow(/API server's certificate/);
  });
});
