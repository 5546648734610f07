import { mockServices } from '@backstage/backend-test-utils';
import {
  GatewayObjectRef,
  WritableResource,
} from '@stateful-apps/backstage-plugin-node';
import http from 'node:http';
import { AddressInfo } from 'node:net';
import {
  PracticeCluster,
  STANDARD_RULES,
  startPracticeCluster,
} from 'practice-cluster';
import { rulesOf } from './__testUtils__/rulesOf';
import { startGateway } from './__testUtils__/startGateway';
import { CreateGatewayClient } from './CreateGatewayClient';

jest.setTimeout(60_000);

type Stored = {
  metadata: { name: string; uid: string; resourceVersion: string };
  spec?: unknown;
};

const labels = { app: 'b', 'app.kubernetes.io/managed-by': 'stateful-apps' };
const service = (port: number) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'b', namespace: 'course', labels },
  spec: { selector: { app: 'b' }, ports: [{ name: 'http', port }] },
});
const ref = (
  resource: WritableResource,
  name: string,
  namespace = 'course',
): GatewayObjectRef => ({ cluster: 'practice', resource, namespace, name });

describe('CreateGatewayClient', () => {
  let cluster: PracticeCluster;
  let stack: Awaited<ReturnType<typeof startGateway>>;
  let gateway: CreateGatewayClient;

  const apply = (object: object, dryRun = false) =>
    gateway.applyObject(ref('services', 'b'), object, {
      dryRun,
    }) as Promise<Stored>;
  const get = () =>
    gateway.getObject(ref('services', 'b')) as Promise<Stored | undefined>;

  beforeAll(async () => {
    cluster = await startPracticeCluster({
      moreTokens: [
        {
          token: 'creating',
          user: 'system:serviceaccount:backstage:stateful-apps-create',
          groups: ['system:serviceaccounts', 'system:authenticated'],
          rules: [
            // Kubernetes binds it to everyone.
            ...STANDARD_RULES.discovery,
            ...(await rulesOf('create.yaml', 'stateful-apps-create', [
              'course',
            ])),
          ],
        },
      ],
    });
    stack = await startGateway({
      clusters: [{ name: 'practice', url: cluster.url, authProvider: 'test' }],
      strategy: {
        getCredential: async () => ({
          type: 'bearer token',
          token: cluster.tokens.read,
        }),
      },
      config: {
        permission: { enabled: true },
        statefulApps: {
          create: {
            enabled: true,
            clusters: [
              {
                name: 'practice',
                namespaces: ['course'],
                serviceAccountToken: 'creating',
              },
            ],
          },
        },
      },
    });
    gateway = stack.createGateway;
  });
  afterAll(async () => {
    await stack.stop();
    await cluster.close();
  });
  afterEach(async () => {
    const left = await get();
    if (left) {
      await gateway.deleteObject(ref('services', 'b'), {
        uid: left.metadata.uid,
        dryRun: false,
      });
    }
  });

  it('applies an object idempotently', async () => {
    expect(await get()).toBeUndefined();
    await apply(service(80), true);
    expect(await get()).toBeUndefined();
    const first = await apply(service(80));
    expect(first).toMatchObject(service(80));
    const again = await apply(service(80));
    expect(again.metadata).toEqual(first.metadata);
    await apply(service(81));
    expect(await get()).toMatchObject({ spec: { ports: [{ port: 81 }] } });
    expect(
      await gateway.listObjects({
        cluster: 'practice',
        resource: 'services',
        namespace: 'course',
        labels,
      }),
    ).toMatchObject([{ metadata: { name: 'b' } }]);
  });

  it('takes no field from another manager', async () => {
    await apply(service(80));
    const url = `${cluster.url}/api/v1/namespaces/course/services/b?fieldManager=kubectl&force=true`;
    await fetch(url, {
      method: 'PATCH',
      headers: {
        authorization: `Bearer ${cluster.tokens.admin}`,
        'content-type': 'application/apply-patch+yaml',
      },
      body: JSON.stringify({
        ...service(80),
        spec: { selector: { app: 'theirs' } },
      }),
    });
    for (const dryRun of [true, false]) {
      await expect(apply(service(80), dryRun)).rejects.toMatchObject({
        reason: 'conflict',
        message: expect.stringMatching(/kubectl.*\.spec\.selector/),
      });
    }
    expect(await get()).toMatchObject({
      spec: { selector: { app: 'theirs' } },
    });
  });

  it('reports invalid objects and denied writes', async () => {
    await expect(apply(service(99_999))).rejects.toMatchObject({
      reason: 'invalid',
      message: expect.stringContaining('spec.ports[0].port'),
    });
    await expect(
      apply({ ...service(80), status: { odd: true } }),
    ).rejects.toMatchObject({ reason: 'invalid' });
    await expect(
      gateway.getObject(ref('services', 'b', 'default')),
    ).rejects.toMatchObject({
      reason: 'forbidden',
      message: expect.stringContaining("'default'"),
    });
  });

  it('deletes only the object with the given UID', async () => {
    const { metadata } = await apply(service(80));
    const remove = (uid: string, dryRun = false) =>
      gateway.deleteObject(ref('services', 'b'), { uid, dryRun });
    await expect(remove('another')).rejects.toMatchObject({
      reason: 'conflict',
    });
    await remove(metadata.uid, true);
    expect(await get()).toMatchObject({ metadata: { uid: metadata.uid } });
    await remove(metadata.uid);
    expect(await get()).toBeUndefined();
    await expect(remove(metadata.uid)).rejects.toMatchObject({
      reason: 'not-found',
    });
  });

  it('reviews its RBAC permissions', async () => {
    const right = {
      group: 'apps',
      resource: 'statefulsets',
      namespace: 'course',
    };
    expect(
      await gateway.reviewAccess('practice', { verb: 'patch', ...right }),
    ).toMatchObject({ allowed: true });
    expect(
      await gateway.reviewAccess('practice', { verb: 'update', ...right }),
    ).toMatchObject({ allowed: false });
    expect(
      await gateway.reviewAccess('practice', {
        verb: 'get',
        group: '',
        resource: 'pods',
        subresource: 'exec',
        namespace: 'course',
      }),
    ).toMatchObject({ allowed: true });
  });

  it('lists pods by their label', async () => {
    const pods = (await gateway.listObjects({
      cluster: 'practice',
      resource: 'pods',
      namespace: 'course',
      labels: { app: 'consul' },
    })) as Stored[];
    expect(pods.map(({ metadata }) => metadata.name)).toContain('consul-0');
  });

  it('prints the members table of a server, and of no other pod', async () => {
    const pods = (await stack.gateway.list('practice', 'pods', {
      namespace: 'course',
    })) as { items: Stored[] };
    const pod = pods.items.find(
      ({ metadata }) => metadata.name === 'consul-0',
    )!;
    const request = {
      cluster: 'practice',
      namespace: 'course',
      pod: 'consul-0',
      uid: pod.metadata.uid,
      container: 'consul',
      operation: 'consul-members' as const,
      timeoutMs: 10_000,
      maxBytes: 64 * 1024,
    };
    const { exitCode, stdout } = await gateway.runInContainer(request);
    expect(exitCode).toBe(0);
    expect(stdout).toMatch(/^Node +Address +Status/);
    expect(stdout.match(/alive +server/g)).toHaveLength(3);
    await expect(
      gateway.runInContainer({ ...request, uid: 'another' }),
    ).rejects.toMatchObject({ reason: 'conflict' });
  });
});

describe('CreateGatewayClient without a response', () => {
  it('retries reads, but never writes', async () => {
    const seen: string[] = [];
    const server = http.createServer((request, response) => {
      seen.push(request.method!);
      response.socket!.resetAndDestroy();
    });
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    const gateway = CreateGatewayClient.create({
      auth: mockServices.auth(),
      discovery: {
        getBaseUrl: async () => `http://127.0.0.1:${port}`,
        getExternalBaseUrl: async () => '',
      },
    });
    const web = ref('services', 'b');
    const failure = {
      reason: 'gateway-missing',
      message: expect.stringMatching(/The change may still have been applied/),
    };
    await expect(
      gateway.applyObject(web, {}, { dryRun: false }),
    ).rejects.toMatchObject(failure);
    await expect(
      gateway.deleteObject(web, { uid: '1', dryRun: false }),
    ).rejects.toMatchObject(failure);
    expect(seen).toEqual(['PATCH', 'DELETE']);
    await expect(gateway.getObject(web)).rejects.toMatchObject({
      reason: 'gateway-missing',
      message: expect.not.stringContaining('may still have been applied'),
    });
    expect(seen).toEqual(['PATCH', 'DELETE', 'GET', 'GET']);
    await new Promise(resolve => server.close(resolve));
    await expect(
      gateway.applyObject(web, {}, { dryRun: false }),
    ).rejects.toMatchObject({
      message: expect.not.stringContaining('may still have been applied'),
    });
  });
});
