import { ConfigReader } from '@backstage/config';
import { mockCredentials } from '@backstage/backend-test-utils';
import * as fc from 'fast-check';
import { gzipSync } from 'node:zlib';
import { GatewayHarness } from '../__testUtils__/GatewayHarness';
import { startStack } from '../__testUtils__/startStack';
import { readWriteSettings } from '../config/writeSettings';

jest.setTimeout(60_000);

const service = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web', namespace: 'course' },
};
const namespaceOf = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name },
});

describe('the create routes refuse', () => {
  let rig: GatewayHarness;
  let web: string;
  let container: string;

  beforeAll(async () => {
    rig = await GatewayHarness.start();
    ({ web } = rig);
    container =
      '/clusters/one/create/namespaces/course/pods/consul-0/containers/consul/operations/consul-members?uid=1&timeoutMs=30000&maxBytes=1000';
    rig.upstream.answer = (_request, response) => response.end('{}');
  });
  beforeEach(() => {
    rig.upstream.seen.length = 0;
  });
  afterEach(() => {
    if (rig.upstream.seen.length > 0) {
      throw new Error(
        'The API server received a request that should have been refused.',
      );
    }
  });
  afterAll(() => rig.stop());

  const apply = async (path: string, body: unknown, headers = {}) =>
    rig.failure(
      await rig.stack.send('PATCH', `${path}&dryRun=false`, { body, headers }),
    );
  const get = async (path: string) => rig.failure(await rig.stack.get(path));

  it.each([
    ['a user', mockCredentials.user.header()],
    [
      'another plugin',
      mockCredentials.service.header({
        onBehalfOf: mockCredentials.service('plugin:scaffolder'),
        targetPluginId: 'kubernetes',
      }),
    ],
    [
      'a user on whose behalf the backend asks',
      mockCredentials.service.header({
        onBehalfOf: mockCredentials.user(),
        targetPluginId: 'kubernetes',
      }),
    ],
  ])('a caller that is %s', async (_, authorization) => {
    for (const [method, path, body] of [
      ['GET', web],
      ['GET', `${rig.objects}/services?namespace=course&labelSelector=a=b`],
      ['PATCH', `${web}&dryRun=true`, service],
      ['DELETE', `${web}&uid=1&dryRun=true`],
      [
        'POST',
        '/clusters/one/create/access-reviews',
        { verb: 'get', group: '', resource: 'pods' },
      ],
      ['POST', container],
    ] as const) {
      const response = await rig.stack.send(method, path, {
        body,
        authorization,
      });
      expect(response.status).toBe(403);
    }
  });

  it('a namespace or cluster that is not configured', async () => {
    const elsewhere = {
      ...service,
      metadata: { name: 'web', namespace: 'kube-system' },
    };
    const path = web.replace('course', 'kube-system');
    const refusal = {
      status: 403,
      reason: 'forbidden',
      message: expect.stringMatching(/'kube-system'.*allows: course, lab/),
    };
    expect(await apply(path, elsewhere)).toMatchObject(refusal);
    expect(await get(path)).toMatchObject(refusal);
    for (const [method, other] of [
      ['DELETE', `${path}&uid=1&dryRun=true`],
      ['POST', container.replace('course', 'kube-system')],
    ]) {
      expect(
        await rig.failure(await rig.stack.send(method, other)),
      ).toMatchObject(refusal);
    }
    expect(await get(`${rig.objects}/namespaces/kube-system`)).toMatchObject(
      refusal,
    );
    expect(
      await get('/clusters/users/create/objects/services/web?namespace=course'),
    ).toMatchObject({
      reason: 'forbidden',
      message: expect.stringContaining('statefulApps.create.clusters'),
    });
  });

  it('to create a namespace without createNamespaces', async () => {
    expect(
      await apply(`${rig.objects}/namespaces/lab?x=`, namespaceOf('lab')),
    ).toMatchObject({
      reason: 'forbidden',
      message: expect.stringContaining('createNamespaces'),
    });
    // With createNamespaces the check passes, and only the cluster is
    // unreachable.
    expect(
      await apply(
        '/clusters/nobody/create/objects/namespaces/course?x=',
        namespaceOf('course'),
      ),
    ).toMatchObject({ reason: 'unreachable' });
  });

  it('an unsupported resource or verb', async () => {
    for (const resource of ['jobs', 'clusterroles', 'nodes', 'toString']) {
      expect(await get(web.replace('services', resource))).toMatchObject({
        status: 400,
        message: expect.stringContaining('not a supported resource'),
      });
    }
    const pod = web.replace('services', 'pods');
    const remove = async (path: string) =>
      rig.failure(await rig.stack.send('DELETE', path));
    expect(
      await remove(`${rig.objects}/namespaces/lab?uid=1&dryRun=false`),
    ).toMatchObject({
      status: 400,
      message: 'The gateway cannot delete namespaces.',
    });
    expect(await remove(`${pod}&uid=1&dryRun=false`)).toMatchObject({
      status: 400,
      message: 'The gateway cannot delete pods.',
    });
    expect(await get(pod)).toMatchObject({ status: 400 });
    expect(
      await apply(web.replace('services', 'persistentvolumeclaims'), service),
    ).toMatchObject({ status: 400 });
    expect(await get(`${rig.objects}/services/web?x=`)).toMatchObject({
      message: 'services require a namespace.',
    });
    expect(
      await get(`${rig.objects}/namespaces/lab?namespace=course`),
    ).toMatchObject({ message: 'namespaces have no namespace.' });
  });

  it.each<[string, unknown]>([
    ['name', { ...service, metadata: { ...service.metadata, name: 'other' } }],
    ['namespace', { ...service, metadata: { name: 'web' } }],
    ['namespace', { ...service, metadata: { name: 'web', namespace: 'lab' } }],
    ['kind', { ...service, kind: 'Pod' }],
    ['apiVersion', { ...service, apiVersion: 'v2' }],
    ['must be a Kubernetes object', []],
    ['must be a Kubernetes object', { kind: 'Service' }],
  ])('an object whose %s does not match the path', async (what, object) => {
    expect(await apply(web, object)).toMatchObject({
      status: 400,
      message: expect.stringContaining(what),
    });
  });

  it('a body that is too large or not plain JSON', async () => {
    const large = { ...service, data: 'x'.repeat(1.6 * 1024 * 1024) };
    expect(await apply(web, large)).toMatchObject({ reason: 'too-large' });
    const text = JSON.stringify(service);
    for (const [body, headers] of [
      ['kind: Service', {}],
      [text, { 'content-type': 'application/yaml' }],
      [gzipSync(text), { 'content-encoding': 'gzip' }],
    ] as const) {
      expect(await apply(web, body, headers)).toMatchObject({
        status: 400,
        message: expect.stringMatching(/JSON/i),
      });
    }
  });

  it('an invalid segment or parameter', async () => {
    const hostile = fc.oneof(
      fc.constantFrom(
        '..',
        '%2e%2e',
        'a/b',
        'a?b',
        'a#b',
        'A',
        '-a',
        'a:b',
        '\n',
        '__proto__',
        'x'.repeat(254),
      ),
      fc
        .string({ unit: 'binary-ascii' })
        // `a=b` is a label.
        .filter(text => text !== '' && !/^[\w.=,/-]+$/.test(text)),
    );
    await fc.assert(
      fc.property(hostile, async text => {
        const segment = encodeURIComponent(Buffer.from(text).toString());
        for (const [method, path] of [
          ['GET', web.replace('services', segment)],
          ['GET', web.replace('/web', `/${segment}`)],
          ['GET', web.replace('course', segment)],
          [
            'GET',
            `${rig.objects}/services?namespace=course&labelSelector=${segment}`,
          ],
          ['DELETE', `${web}&dryRun=${segment}&uid=1`],
          ['DELETE', `${web}&dryRun=true&uid=%20${segment}`],
          ['POST', container.replace('consul-0', segment)],
          ['POST', container.replace('/consul/', `/${segment}/`)],
          ['POST', container.replace('consul-members', segment)],
          ['POST', container.replace('1000', segment)],
        ]) {
          const response = await rig.stack.send(method, path);
          expect([400, 404]).toContain(response.status);
          await response.text();
        }
      }),
      { numRuns: 25 },
    );
  });
});

describe('the create config', () => {
  const cluster = {
    name: 'one',
    namespaces: ['course'],
    serviceAccountToken: 'x',
  };
  const read = (create: object, enabled = true) =>
    readWriteSettings(
      new ConfigReader({
        permission: { enabled },
        statefulApps: { create: create as {} },
      }),
      'create',
    );

  it('is disabled unless both it and the permission framework are enabled', () => {
    expect(read({ clusters: [cluster] }).off).toMatch(
      /Set statefulApps.create.enabled/,
    );
    expect(readWriteSettings(new ConfigReader({}), 'create').off).toBeDefined();
    const clusters = [cluster];
    expect(read({ enabled: true, clusters }, false)).toEqual({
      off: expect.stringMatching(/Set permission.enabled/),
      clusters: new Map(),
    });
    expect(read({ enabled: true, clusters }).off).toBeUndefined();
  });

  it.each<[RegExp, object[]]>([
    [/twice/, [cluster, cluster]],
    [/keep one/, [{ ...cluster, serviceAccountTokenFile: 'y' }]],
    [/'a_\*' is not a namespace name/, [{ ...cluster, namespaces: ['a_*'] }]],
    [/namespaces/, [{ ...cluster, namespaces: undefined }]],
  ])('is refused if it is invalid (%s)', (words, clusters) => {
    expect(() => read({ enabled: true, clusters })).toThrow(words);
  });

  it('explains why creation is disabled, and creates nothing through a kubectl proxy', async () => {
    const start = (permission: boolean) =>
      startStack({
        clusters: [
          {
            name: 'one',
            url: 'http://127.0.0.1:1',
            authProvider: 'localKubectlProxy',
          },
        ],
        config: {
          permission: { enabled: permission },
          statefulApps: { create: { enabled: true, clusters: [cluster] } },
        },
      });
    for (const [permission, words] of [
      [false, /permission.enabled/],
      [true, /kubectl proxy/],
    ] as const) {
      const stack = await start(permission);
      const response = await stack.get(
        '/clusters/one/create/objects/services/web?namespace=course',
      );
      expect((await response.json()).error.message).toMatch(words);
      await stack.stop();
    }
  });
});
