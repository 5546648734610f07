import { mockCredentials } from '@backstage/backend-test-utils';
import * as fc from 'fast-check';
import { RepairHarness } from '../__testUtils__/RepairHarness';
import { startStack } from '../__testUtils__/startStack';

jest.setTimeout(60_000);

describe('the repair routes refuse', () => {
  let rig: RepairHarness;

  beforeAll(async () => {
    rig = await RepairHarness.start();
  });
  beforeEach(() => rig.reset());
  afterAll(() => rig.stop());

  const every = () =>
    [
      ['GET', `${rig.root}/objects/pods/consul-0`],
      ['PUT', `${rig.root}/objects/leases/consul`],
      ['PATCH', `${rig.root}/objects/services/consul`],
      ['DELETE', `${rig.root}/objects/pods/consul-0?uid=1`],
      ['PUT', `${rig.container}/command?${rig.pins}`],
      ['GET', `${rig.container}/content/data?${rig.pins}`],
      ['PUT', `${rig.container}/content/data?${rig.pins}`],
    ] as const;
  const body = {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata: { name: 'consul', namespace: 'course' },
    command: 'delete-marker',
  };

  afterEach(() => {
    if (rig.upstream.seen.length > 0) {
      throw new Error(
        'The API server received a request that should have been refused.',
      );
    }
  });

  it('other plugins, and users regardless of their Kubernetes permissions', async () => {
    for (const authorization of [
      mockCredentials.user.header(),
      mockCredentials.service.header({
        onBehalfOf: mockCredentials.service('plugin:scaffolder'),
        targetPluginId: 'kubernetes',
      }),
    ]) {
      for (const [method, path] of every()) {
        const response = await rig.stack.send(method, path, {
          authorization,
          body: method === 'GET' ? undefined : body,
        });
        expect(response.status).toBe(403);
      }
    }
  });

  it('namespaces and clusters that are not configured', async () => {
    for (const [method, path] of every()) {
      for (const [from, to, words] of [
        ['/course', '/kube-system', /'kube-system'.*allows: course/],
        ['/one/', '/two/', /add the cluster to statefulApps.repair.clusters/],
      ] as const) {
        const namespace = to === '/kube-system' ? 'kube-system' : 'course';
        const object = { ...body, metadata: { ...body.metadata, namespace } };
        const isCommand = path.includes('/command');
        const response = await rig.stack.send(method, path.replace(from, to), {
          body:
            method === 'GET'
              ? undefined
              : (isCommand && { command: 'delete-marker' }) || object,
        });
        expect(await rig.errorOf(response)).toMatchObject({
          reason: 'forbidden',
          message: expect.stringMatching(words),
        });
      }
    }
  });

  it('pods that could reach more than their image', async () => {
    const create = async (spec: object) =>
      rig.stack.send('PUT', `${rig.root}/objects/pods/rescue`, {
        body: {
          apiVersion: 'v1',
          kind: 'Pod',
          metadata: { name: 'rescue', namespace: 'course' },
          spec,
        },
      });
    const spec = {
      automountServiceAccountToken: false,
      containers: [{ name: 'consul', image: 'consul' }],
    };
    for (const more of [
      { automountServiceAccountToken: true },
      { serviceAccountName: 'admin' },
      { hostPID: true },
      { volumes: [{ name: 'a', secret: { secretName: 'a' } }] },
      { initContainers: [] },
      {
        containers: [
          {
            ...spec.containers[0],
            env: [
              {
                name: 'A',
                valueFrom: { secretKeyRef: { name: 'a', key: 'a' } },
              },
            ],
          },
        ],
      },
      {
        containers: [
          { ...spec.containers[0], securityContext: { privileged: true } },
        ],
      },
    ]) {
      const response = await create({ ...spec, ...more });
      expect(response.status).toBe(400);
      expect((await rig.errorOf(response)).message).toContain(
        `spec.${Object.keys(more)[0]}`,
      );
    }
  });

  it('verbs that a resource does not allow', async () => {
    for (const [method, path] of [
      ['GET', 'secrets/a'],
      ['GET', 'constructor/a'],
      ['DELETE', 'persistentvolumes/a?uid=1'],
      ['DELETE', 'pods/a'],
      ['PATCH', 'pods/a'],
      ['PUT', 'services/a'],
    ]) {
      const response = await rig.stack.send(
        method,
        `${rig.root}/objects/${path}`,
      );
      expect(response.status).toBe(400);
    }
  });

  it('invalid segments and parameters', async () => {
    const hostile = fc
      .string({ unit: 'binary-ascii', minLength: 1 })
      .filter(text => !/^[\w.-]+$/.test(text))
      .map(encodeURIComponent);
    await fc.assert(
      fc.property(hostile, async text => {
        for (const path of [
          `${rig.root}/objects/pods/${text}`,
          `${rig.root}/objects/${text}/a`,
          ...['course', 'consul-0', 'consul/', 'data?', 'uid-1'].map(part =>
            every()[5][1].replace(part, text + (/[/?]$/.exec(part)?.[0] ?? '')),
          ),
        ]) {
          const { status } = await rig.stack.get(path);
          expect([400, 404]).toContain(status);
        }
      }),
      { numRuns: 20 },
    );
  });

  it('all callers if the permission framework is disabled', async () => {
    const off = await startStack({
      clusters: [{ name: 'one', url: rig.upstream.url, authProvider: 'test' }],
      config: {
        statefulApps: {
          repair: { enabled: true, clusters: [] },
        },
      },
    });
    const response = await off.get(`${rig.root}/objects/pods/consul-0`);
    expect((await rig.errorOf(response)).message).toMatch(
      /Set permission.enabled/,
    );
    await off.stop();
  });
});
