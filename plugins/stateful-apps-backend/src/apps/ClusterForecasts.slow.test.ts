import { mockServices } from '@backstage/backend-test-utils';
import request from 'supertest';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { expectDescribed } from '../__testUtils__/openApi';
import { rawNode, rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';

jest.setTimeout(60_000);

const OWNERS = {
  cart: 'shop',
  ledger: 'billing',
  notes: 'user:mock',
  slow: 'shop',
};
const gateway = new FakeGateway();
let plugin;
let readsOnly;

async function ask(question) {
  const { status, body } = await request(plugin.url)
    .post('/forecast')
    .send({ cluster: 'one', ...question });
  expectDescribed('POST /forecast', status, body);
  return { status, ...body };
}

async function get(path, query) {
  const { status, body } = await request(plugin.url).get(`${path}?${query}`);
  expectDescribed(path, status, body);
  return body;
}

beforeAll(async () => {
  for (const [index, [name, owner]] of Object.entries(OWNERS).entries()) {
    const node = rawNode(`node-${index}`);
    node.metadata.labels['topology.kubernetes.io/zone'] = index < 2 ? 'b' : 'a';
    const pod = rawPod(name, 0, { ready: name !== 'slow' });
    pod.spec.nodeName = node.metadata.name;
    gateway.put('nodes', node);
    gateway.put('pods', pod);
    gateway.put(
      'statefulsets',
      rawStatefulSet(name, {
        image: 'nginx',
        annotations: { 'stateful-apps.io/expected-owner': owner },
      }),
    );
  }
  gateway.put('nodes', rawNode('spare'));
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
  for (const name of Object.keys(OWNERS))
    await plugin.ready(`/apps/one/course/${name}`);
});

afterEach(() => {
  readsOnly = undefined;
});

afterAll(() => plugin.stop());

it.each([
  { type: 'drain-node', node: ' node/Node-1 ' },
  { type: 'lose-node', node: 'node-0' },
  { type: 'zone-outage', zone: 'b' },
  { type: 'replace-nodes', node: 'node-0' },
  { type: 'replace-nodes', nodeSelector: 'topology.kubernetes.io/zone in (b)' },
])("agrees with each app's own forecast of %j", async question => {
  const { items, outcome } = await ask(question);
  expect(items).toHaveLength(4);
  expect(outcome).toBe(items[0].outcome);
  for (const item of items) {
    const { body } = await request(plugin.url)
      .post(`/apps/${item.id}/forecast`)
      .send(question);
    expect(item).toMatchObject({
      outcome: body.outcome,
      sentence: body.sentence,
    });
  }
});

it('pages the apps, worst first, and counts them all', async () => {
  const first = await ask({ type: 'replace-nodes', limit: 1 });
  expect(first).toMatchObject({
    outcome: 'blocked',
    counts: { blocked: 1, interrupted: 3 },
    partial: false,
    notCovered: expect.stringContaining('Deployments'),
    items: [{ id: 'one/course/ledger', owners: ['group:default/billing'] }],
  });
  const rest = await ask({ type: 'replace-nodes', cursor: first.nextCursor });
  expect(rest.items.map(it => it.id.split('/')[2])).toEqual([
    'cart',
    'notes',
    'slow',
  ]);
  expect(rest.nextCursor).toBeUndefined();
});

it.each([
  [{ type: 'drain-node', node: 'node-9' }, 400, 'node-9'],
  [{ type: 'zone-outage', zone: 'moon' }, 400, 'moon'],
  [{ type: 'replace-nodes', nodeSelector: { pool: 'gpu' } }, 400, 'pool=gpu'],
  [{ type: 'replace-nodes', nodeSelector: 'a b' }, 400, 'a b'],
  [{ type: 'replace-nodes', node: 'node-9' }, 400, 'node-9'],
  [
    { type: 'replace-nodes', node: 'node-0', nodeSelector: 'a=b' },
    400,
    'not both',
  ],
  [{ type: 'replace-nodes', cluster: 'two' }, 404, 'two'],
])('refuses %j', async (question, status, named) => {
  expect(await ask(question)).toMatchObject({
    status,
    error: { message: expect.stringContaining(named) },
  });
});

it('lists the nodes by zone', async () => {
  const { items } = await get('/nodes', 'cluster=one');
  expect(items.map(it => it.name)).toEqual([
    'spare',
    'node-2',
    'node-3',
    'node-0',
    'node-1',
  ]);
  expect(items[4]).toMatchObject({
    drain: 'blocked',
    replicas: [{ name: 'ledger-0' }],
  });
});

it('hides the apps that the caller may not read, and says so', async () => {
  readsOnly = 'group:default/shop';
  for (const answer of [
    await ask({ type: 'replace-nodes' }),
    await get('/nodes', 'cluster=one'),
  ]) {
    expect(answer.partial).toBe(true);
    expect(answer.items).toHaveLength(2);
    expect(JSON.stringify(answer)).not.toMatch(/ledger|billing|"blocked"[,}]/);
  }
});

it.each([
  ['owner=Billing', 'ledger'],
  ['owner=group:default/billing', 'ledger'],
  ['search=billing', 'ledger'],
  ['mine=true', 'notes'],
  ['node=node-0', 'cart'],
  ['search=node-0', 'cart'],
])('filters the app list by %s', async (query, name) => {
  expect((await get('/apps', query)).items).toMatchObject([
    { id: `one/course/${name}`, owners: [expect.any(String)] },
  ]);
});
