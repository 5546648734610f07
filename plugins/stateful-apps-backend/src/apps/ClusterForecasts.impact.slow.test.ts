import { mockServices } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import request from 'supertest';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { expectDescribed } from '../__testUtils__/openApi';
import { rawNode, rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';
import { AppLookup } from '../status/AppLookup';

jest.setTimeout(60_000);

const gateway = new FakeGateway();
let plugin;
let readsOnly;

function putLocalClaim(app, ordinal, node) {
  const name = `www-${app}-${ordinal}`;
  gateway.put('persistentvolumeclaims', {
    metadata: { name, namespace: 'course', uid: name, labels: { app } },
    spec: { volumeName: name },
    status: { phase: 'Bound' },
  });
  const term = {
    key: 'kubernetes.io/hostname',
    operator: 'In',
    values: [node],
  };
  gateway.put('persistentvolumes', {
    metadata: { name, uid: `pv-${name}` },
    spec: {
      local: { path: '/disk' },
      claimRef: { namespace: 'course', name },
      nodeAffinity: {
        required: { nodeSelectorTerms: [{ matchExpressions: [term] }] },
      },
    },
  });
}

/** One replica on node-1, with a local PVC. */
function putApp(name, owner) {
  const set = rawStatefulSet(name, {
    annotations: { 'stateful-apps.io/expected-owner': owner },
  });
  const pod = rawPod(name, 0);
  const volumeMounts = [{ name: 'www', mountPath: '/data' }];
  set.spec.volumeClaimTemplates = [{ metadata: { name: 'www' }, spec: {} }];
  set.spec.template.spec.containers[0].volumeMounts = volumeMounts;
  pod.spec.containers[0].volumeMounts = volumeMounts;
  pod.spec.volumes = [
    { name: 'www', persistentVolumeClaim: { claimName: `www-${name}-0` } },
  ];
  gateway.put('statefulsets', set);
  gateway.put('pods', pod);
  putLocalClaim(name, 0, 'node-1');
}

async function ask(question) {
  const { status, body } = await request(plugin.url)
    .post('/forecast')
    .send({ cluster: 'one', ...question });
  expectDescribed('POST /forecast', status, body);
  return body;
}

async function firstNode() {
  const { status, body } = await request(plugin.url).get('/nodes?cluster=one');
  expectDescribed('/nodes', status, body);
  return body.items[0];
}

beforeAll(async () => {
  for (const name of ['node-1', 'node-2', 'node-3']) {
    const node = rawNode(name);
    node.metadata.labels['kubernetes.io/hostname'] = name;
    gateway.put('nodes', node);
  }
  putApp('web', 'shop');
  putApp('ledger', 'billing');
  putLocalClaim('web', 1, 'node-2');
  putLocalClaim('gone', 0, 'node-3');
  gateway.put('poddisruptionbudgets', {
    metadata: { name: 'ledger', namespace: 'course', uid: 'pdb' },
    spec: { maxUnavailable: 0, selector: { matchLabels: { app: 'ledger' } } },
  });
  const resourceType = 'stateful-apps-app';
  plugin = await startPlugin({
    gateway,
    permissions: mockServices.permissions.mock({
      authorizeConditional: async () => [
        readsOnly
          ? {
              result: 'CONDITIONAL',
              pluginId: 'stateful-apps',
              resourceType,
              conditions: {
                resourceType,
                rule: 'IS_ENTITY_OWNER',
                params: { claims: [readsOnly] },
              },
            }
          : { result: 'ALLOW' },
      ],
    }),
  });
  for (const name of ['web', 'ledger'])
    await plugin.ready(`/apps/one/course/${name}`);
});

afterEach(() => {
  readsOnly = undefined;
});

afterAll(() => plugin.stop());

it('shows an outage beside a blocked drain, and stops for it', async () => {
  const impact = { harm: 'down', isBlocked: true };
  expect(await firstNode()).toMatchObject({ drain: 'blocked', impact });
  expect(
    await ask({
      type: 'drain-node',
      node: 'node-1',
      accept: ['course/ledger=blocked'],
    }),
  ).toMatchObject({
    outcome: 'blocked',
    counts: { blocked: 1, reduced: 1 },
    impact,
    labelCounts: [
      { label: 'down', count: 1 },
      { label: 'blocked', count: 1 },
    ],
    items: [{ id: 'one/course/web' }, { id: 'one/course/ledger' }],
    gate: {
      decision: 'stop',
      findings: [expect.stringMatching(/^course\/web=down: /)],
    },
  });
});

it('takes as many acceptances as its schema allows', async () => {
  const accept = Array(200).fill('/db=down'.padStart(600, 'a'));
  const { gate } = await ask({ type: 'drain-node', node: 'node-2', accept });
  expect(gate.decision).toBe('proceed');
});

it.each([
  ['a scaled-down app', 'node-2', 'web', 'www-web-1'],
  ['a deleted app', 'node-3', 'gone', 'www-gone-0'],
])('names the local PVC of %s', async (_, node, name, claim) => {
  const item = expect.objectContaining({
    id: `one/course/${name}`,
    outcome: 'data-lost',
    sentence: expect.stringContaining(claim),
  });
  const loss = { type: 'lose-node', node };
  expect(await ask(loss)).toMatchObject({
    counts: { 'data-lost': 1 },
    unhealthy: 0,
    items: expect.arrayContaining([item]),
    gate: { decision: 'stop' },
  });
  expect((await ask({ type: 'replace-nodes' })).items).toContainEqual(item);
  expect(
    (await ask({ ...loss, accept: [`course/${name}=data-lost`] })).gate,
  ).toMatchObject({ decision: 'proceed' });
  expect((await ask({ type: 'drain-node', node })).outcome).toBe('unaffected');
});

it('never stops a drain for a leftover PVC, even while its app reloads', async () => {
  const reloading = jest
    .spyOn(AppLookup.prototype, 'findInputs')
    .mockReturnValue(undefined);
  const { gate } = await ask({ type: 'drain-node', node: 'node-2' });
  reloading.mockRestore();
  expect(gate).toEqual({ decision: 'proceed', findings: [], notes: [] });
});

it('summarizes only the apps that the caller may read', async () => {
  readsOnly = 'group:default/billing';
  expect((await firstNode()).impact).toEqual({ harm: 'none', isBlocked: true });
  const answer = await ask({ type: 'replace-nodes' });
  expect(answer).toMatchObject({ partial: true, total: 1 });
  expect(JSON.stringify(answer)).not.toMatch(/gone|www-web/);
});

it('names the readable apps that require action now', async () => {
  const actionRequired = async () =>
    (await request(plugin.url).get('/nodes?cluster=one')).body.actionRequired;
  const pod = rawPod('broken', 0, { ready: false });
  pod.status.containerStatuses[0].state = {
    waiting: { reason: 'InvalidImageName' },
  };
  gateway.put('pods', pod);
  gateway.put('statefulsets', rawStatefulSet('broken'));
  await plugin.ready('/apps/one/course/broken');
  expect(await actionRequired()).toEqual([
    { app: 'one/course/broken', reason: expect.any(String) },
  ]);
  readsOnly = 'group:default/billing';
  expect(await actionRequired()).toEqual([]);
});

it('says that a list by owner is incomplete while the catalog is silent', async () => {
  const problems = async query =>
    (await request(plugin.url).get(`/apps?${query}`)).body.problems;
  expect(await problems('mine=true')).toBeUndefined();
  jest
    .spyOn(Object.getPrototypeOf(catalogServiceMock()), 'getEntitiesByRefs')
    .mockRejectedValue(new Error('down'));
  const annotations = { 'stateful-apps.io/entity': 'component:default/cart' };
  gateway.put('statefulsets', rawStatefulSet('cart', { annotations }));
  await plugin.ready('/apps/one/course/cart');
  expect(await problems('owner=shop')).toEqual([
    expect.stringContaining('the catalog did not respond'),
  ]);
  expect(await problems('')).toBeUndefined();
});
