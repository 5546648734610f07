import { RepairHarness } from '../__testUtils__/RepairHarness';

jest.setTimeout(60_000);

const SET = {
  metadata: { name: 'store', uid: 'set-1' },
  spec: { volumeClaimTemplates: [{ metadata: { name: 'data' } }] },
};

const POD_SPEC = {
  containers: [
    {
      name: 'store',
      env: [
        { valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } },
        { valueFrom: { secretKeyRef: { name: 'extra', optional: true } } },
      ],
      envFrom: [{ configMapRef: { name: 'hidden' } }],
      volumeMounts: [{ name: 'settings' }],
    },
  ],
  volumes: [
    {
      name: 'settings',
      projected: { sources: [{ configMap: { name: 'gone' } }] },
    },
    { name: 'unmounted', secret: { secretName: 'unused' } },
  ],
};

const OBJECTS: Record<string, [number, object]> = {
  store: [200, SET],
  'store-1a': [200, { data: { spec: { template: { spec: POD_SPEC } } } }],
  login: [
    200,
    {
      metadata: { managedFields: [{ time: '2026-01-02T03:04:05Z' }] },
      data: { pw: 'dmFsdWU=' },
    },
  ],
  gone: [404, { details: { name: 'gone' } }],
  hidden: [403, { message: 'forbidden' }],
};

describe('the routes for replacing a pod', () => {
  let rig: RepairHarness;

  beforeAll(async () => {
    rig = await RepairHarness.start();
  });
  beforeEach(() => rig.reset());
  afterAll(() => rig.stop());

  it('report the required objects without their values, and write nothing', async () => {
    rig.upstream.answer = ({ url = '' }, response) => {
      const [code, body] = OBJECTS[url.split('/').at(-1)!];
      response.writeHead(code).end(JSON.stringify(body));
    };
    const path = `${rig.root}/statefulsets/store/pod-start?revision=store-1a`;
    const { objects } = await (await rig.stack.send('GET', path)).json();
    expect(objects).toEqual([
      {
        kind: 'Secret',
        name: 'login',
        isInEnvironment: true,
        state: 'present',
        missingKeys: ['password'],
        changedAt: '2026-01-02T03:04:05Z',
      },
      {
        kind: 'ConfigMap',
        name: 'hidden',
        isInEnvironment: true,
        state: 'unknown',
      },
      {
        kind: 'ConfigMap',
        name: 'gone',
        isInEnvironment: false,
        state: 'missing',
      },
    ]);
    const writes = rig.upstream.seen.filter(({ method }) => method !== 'GET');
    expect(writes).toEqual([]);
  });

  it('compare the gossip key with the keyring, and reveal neither', async () => {
    const [configured, used] = [1, 2].map(it =>
      Buffer.alloc(32, it).toString('base64'),
    );
    const spec = {
      containers: [{ name: 'consul', args: [`-encrypt=${configured}`] }],
    };
    const bodies = {
      store: SET,
      'store-1a': { data: { spec: { template: { spec } } } },
    };
    rig.upstream.answer = ({ url }, response) =>
      response.end(JSON.stringify(bodies[url.split('/').at(-1)]) ?? rig.pod);
    rig.onExec = socket => {
      rig.write(socket, 1, JSON.stringify([used]));
      rig.end(socket, 0);
    };
    const answer = await rig.stack.send(
      'GET',
      `${rig.root}/statefulsets/store/pod-start?revision=store-1a&pod=consul-0&podUid=uid-1&container=consul&dataDir=/consul/data`,
    );
    expect(await answer.json()).toEqual({
      revision: 'store-1a',
      objects: [],
      gossipKey: 'differs',
    });
  });

  it('list only the autoscalers of the StatefulSet', async () => {
    const items = [
      ['StatefulSet', 'store'],
      ['Deployment', 'store'],
      ['StatefulSet', 'other'],
    ].map(([kind, name]) => ({
      metadata: { name },
      spec: { scaleTargetRef: { kind, name }, maxReplicas: 3 },
    }));
    rig.upstream.answer = (_, response) =>
      response.end(JSON.stringify({ items }));
    const answer = await rig.stack.send(
      'GET',
      `${rig.root}/statefulsets/store/autoscalers`,
    );
    expect(await answer.json()).toEqual({
      items: [{ name: 'store', minReplicas: 1, maxReplicas: 3 }],
    });
  });

  it('evict a pod by its UID, and nothing else', async () => {
    const evict = (object: string) =>
      rig.stack.send(
        'DELETE',
        `${rig.root}/objects/${object}?uid=1&evict=true`,
      );
    expect((await evict('persistentvolumeclaims/data')).status).toBe(400);
    expect((await evict('pods/consul-0')).status).toBe(200);
    expect(rig.upstream.seen).toMatchObject([
      {
        method: 'POST',
        url: '/api/v1/namespaces/course/pods/consul-0/eviction',
      },
    ]);
    expect(JSON.parse(String(rig.upstream.bodies[0]))).toMatchObject({
      kind: 'Eviction',
      deleteOptions: { preconditions: { uid: '1' } },
    });
  });
});
