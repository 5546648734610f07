import fs from 'node:fs/promises';
import https from 'node:https';
import os from 'node:os';
import path from 'node:path';
import { TLSSocket } from 'node:tls';
import { eventually } from './__testUtils__/eventually';
import { makeCertificates } from './__testUtils__/makeCertificates';
import { outcomesOf } from './__testUtils__/outcomesOf';
import { startStack } from './__testUtils__/startStack';
import { startUpstream } from './__testUtils__/startUpstream';

jest.setTimeout(60_000);

describe('connections with TLS', () => {
  const { ca, server, client } = makeCertificates();
  let folder: string;
  let tokenFile: string;
  let createFile: string;
  let upstream: Awaited<ReturnType<typeof startUpstream>>;
  let stack: Awaited<ReturnType<typeof startStack>>;

  beforeAll(async () => {
    folder = await fs.mkdtemp(path.join(os.tmpdir(), 'gateway-tls-'));
    const caFile = path.join(folder, 'ca.crt');
    tokenFile = path.join(folder, 'token');
    await fs.writeFile(caFile, ca);
    await fs.writeFile(tokenFile, 'first\n');
    createFile = path.join(folder, 'create-token');
    await fs.writeFile(createFile, 'creating\n');
    upstream = await startUpstream({
      ...server,
      ca,
      requestCert: true,
      rejectUnauthorized: false,
    });
    upstream.answer = ({ socket, headers }, response) => {
      const tls = socket as TLSSocket;
      const { authorization } = headers;
      response.writeHead(authorization === 'Bearer revoked' ? 401 : 200).end(
        JSON.stringify({
          client: tls.authorized && tls.getPeerCertificate().subject.CN,
          authorization,
        }),
      );
    };
    const { url } = upstream;
    const authProvider = 'test';
    const caData = Buffer.from(ca).toString('base64');
    stack = await startStack({
      clusters: [
        { name: 'data', url, authProvider, caData },
        { name: 'file', url, authProvider, caFile },
        { name: 'certificate', url, authProvider, caData },
        { name: 'none', url, authProvider },
        { name: 'careless', url, authProvider, skipTLSVerify: true },
        {
          name: 'elsewhere',
          // The same server, at an address that does not count as loopback.
          url: url.replace('127.0.0.1', '0.0.0.0'),
          authProvider,
          skipTLSVerify: true,
        },
        { name: 'anonymous', url, authProvider, caData },
        {
          name: 'proxy',
          url,
          authProvider: 'localKubectlProxy',
          caData,
        },
      ],
      config: {
        permission: { enabled: true },
        statefulApps: {
          create: {
            enabled: true,
            clusters: [
              'data',
              'certificate',
              'none',
              'careless',
              'elsewhere',
            ].map(name => ({
              name,
              namespaces: ['course'],
              serviceAccountTokenFile: createFile,
            })),
          },
          clusters: [
            { name: 'data', probe: { serviceAccountTokenFile: tokenFile } },
          ],
        },
      },
      getCredential: async ({ name }) => {
        if (name === 'certificate') {
          return { type: 'x509 client certificate', ...client };
        }
        return name === 'anonymous' || name === 'proxy'
          ? { type: 'anonymous' }
          : { type: 'bearer token', token: 'reading' };
      },
    });
  });
  afterAll(async () => {
    await stack.stop();
    await upstream.stop();
    await fs.rm(folder, { recursive: true });
  });

  const read = async (cluster: string) =>
    (await stack.get(`/clusters/${cluster}/resources/pods`)).json();

  it.each(['data', 'file', 'careless'])(
    'sends the token if the CA is trusted or verification is skipped (%s)',
    async cluster => {
      expect(await read(cluster)).toEqual({
        client: false,
        authorization: 'Bearer reading',
      });
    },
  );

  it('trusts the CA even if global-agent has replaced the agent', async () => {
    const { request } = https;
    const replaced = (url: URL, options: https.RequestOptions) =>
      request(url, { ...options, agent: new https.Agent() });
    const patched = jest
      .spyOn(https, 'request')
      .mockImplementation(replaced as typeof https.request);
    try {
      expect(await read('data')).toMatchObject({
        authorization: 'Bearer reading',
      });
    } finally {
      patched.mockRestore();
    }
  });

  it('authenticates with a client certificate', async () => {
    expect(await read('certificate')).toEqual({ client: 'admin' });
  });

  it('sends nothing if the CA is not trusted', async () => {
    const before = upstream.seen.length;
    expect((await read('none')).error).toMatchObject({
      reason: 'unreachable',
      message: expect.stringMatching(/not trusted.*Set caData or caFile/),
    });
    expect(upstream.seen).toHaveLength(before);
  });

  it('works without a credential only through a local proxy', async () => {
    expect(await read('proxy')).toEqual({ client: false });
    expect((await read('anonymous')).error).toMatchObject({
      reason: 'unreadable',
      message: expect.stringContaining(
        'no credential without a signed-in user',
      ),
    });
  });

  const apply = async (cluster: string) => {
    const response = await stack.send(
      'PATCH',
      `/clusters/${cluster}/create/objects/configmaps/web?namespace=course&dryRun=false`,
      {
        body: {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: 'web', namespace: 'course' },
        },
      },
    );
    return response.json();
  };

  it.each(['data', 'certificate', 'careless'])(
    'writes only with the create token (%s)',
    async cluster => {
      expect(await apply(cluster)).toEqual({
        object: { client: false, authorization: 'Bearer creating' },
      });
    },
  );

  it('keeps a watch with a client certificate open while a token is used beside it', async () => {
    const { answer } = upstream;
    let isOpen = false;
    upstream.answer = (request, response) => {
      if (!request.url?.includes('watch=1')) return answer(request, response);
      isOpen = true;
      response.on('close', () => {
        isOpen = false;
      });
      return response.writeHead(200).flushHeaders();
    };
    const abort = new AbortController();
    await stack.get(
      '/clusters/certificate/resources/pods/watch?resourceVersion=1&timeoutSeconds=60',
      undefined,
      abort.signal,
    );
    const object = await stack.get(
      '/clusters/certificate/create/objects/configmaps/web?namespace=course',
    );
    expect((await object.json()).object.authorization).toBe('Bearer creating');
    expect(isOpen).toBe(true);
    abort.abort();
    await eventually(() => !isOpen);
    upstream.answer = answer;
  });

  it.each([
    ['none', 'unreachable', /not trusted.*Set caData or caFile[^.]*\.$/],
    ['elsewhere', 'untrusted', /not verified.*Set .*caData.*skipTLSVerify\.$/],
  ])(
    'refuses to write to a remote API server that is untrusted or unverified (%s)',
    async (cluster, reason, message) => {
      const before = upstream.seen.length;
      expect((await apply(cluster)).error).toMatchObject({
        reason,
        message: expect.stringMatching(message),
      });
      expect(upstream.seen).toHaveLength(before);
    },
  );

  it('writes with a new token when the API server rejects the old one', async () => {
    await fs.writeFile(createFile, 'renewed');
    const { answer } = upstream;
    upstream.answer = (request, response) =>
      request.headers.authorization === 'Bearer creating'
        ? response.writeHead(401).end()
        : answer(request, response);
    expect(await apply('data')).toMatchObject({
      object: { authorization: 'Bearer renewed' },
    });
    await fs.writeFile(createFile, 'revoked');
    upstream.answer = (_request, response) => response.writeHead(401).end();
    expect((await apply('data')).error).toMatchObject({
      reason: 'unauthorized',
      message: expect.stringContaining('statefulApps.create.clusters'),
    });
    upstream.answer = answer;
  });

  it('reads the token file of probes again when the token is rejected', async () => {
    const ask = async () => {
      const response = await stack.get(
        '/clusters/data/namespaces/course/pods/web-0/member?operations=web-page&app=web&uid=uid-0&scheme=http&port=80&timeoutMs=30000&maxBytes=1000',
      );
      const [{ text }] = await outcomesOf(response);
      return JSON.parse(text!).authorization;
    };
    expect(await ask()).toBe('Bearer first');
    await fs.writeFile(tokenFile, 'second');
    // Not read for each request.
    expect(await ask()).toBe('Bearer first');
    upstream.answer = ({ headers }, response) =>
      headers.authorization === 'Bearer first'
        ? response
            .writeHead(401)
            .end('{"kind":"Status","apiVersion":"v1","message":"expired"}')
        : response.end(JSON.stringify(headers));
    expect(await ask()).toBe('Bearer second');
  });
});
