import { execFile, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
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

const hasTools = ['curl', 'jq'].every(
  it => !spawnSync(it, ['--version']).error,
);

(hasTools ? describe : describe.skip)(
  "the manual's script (requires curl and jq)",
  () => {
    const script = readFileSync(
      resolve(__dirname, '../released/__fixtures__/wait-for-node.sh'),
      'utf8',
    );
    const loop = readFileSync(
      resolve(__dirname, '../../../../docs/upgrade-nodes.sh'),
      'utf8',
    );

    /** Runs the loop with a kubectl that lists these nodes, and prints its changes. */
    function upgrade(nodes, command, ACCEPT = '') {
      const kubectl = `kubectl() { case $2 in nodes) echo ${nodes};; node) echo $3;; *) echo $1 $2;; esac; }`;
      const env = {
        PATH: process.env.PATH,
        BACKSTAGE_URL: new URL(plugin.url).origin,
        BACKSTAGE_TOKEN: mockCredentials.user.token(),
        TIMEOUT_SECONDS: '0',
        ACCEPT,
      };
      return new Promise(done =>
        execFile(
          'sh',
          ['-c', `${kubectl}\n${loop}`, '-', 'one', command],
          { env },
          (error, stdout, stderr) =>
            done({ code: error?.code ?? 0, stdout, stderr }),
        ),
      );
    }

    it('reports findings before the first node, and proceeds once they are accepted', async () => {
      const first = await upgrade('spare node-1 node-1', 'true');
      const names = first.stderr.match(/^\S+=[\w-]+/gm);
      expect(first).toMatchObject({ code: 1, stdout: '' });
      expect(names).toEqual([...new Set(names)]);
      expect(
        await upgrade('spare node-1', 'true', names.join(', ')),
      ).toMatchObject({
        code: 0,
        stdout: 'drain spare\nuncordon spare\ndrain node-1\nuncordon node-1\n',
      });
    });

    it('undoes its cordon when it gives up', async () => {
      expect(await upgrade('spare', 'false')).toMatchObject({
        code: 1,
        stdout: 'drain spare\nuncordon spare\n',
      });
    });

    it('names an invalid acceptance', async () => {
      expect((await upgrade('spare', 'true', 'db=fine')).stderr).toContain(
        '"db=fine" is invalid',
      );
    });

    it.each(
      [
        ['a node without apps', 'spare', 0],
        ['a blocked drain', 'node-1', 1],
        ['an app that is not healthy', 'node-3', 1],
        ['an unknown node', 'node-9', 1],
      ]
        .map(([title, node, code]) => ({ title, node, code }))
        .concat(
          {
            title: 'a partial answer',
            node: 'spare',
            code: 1,
            team: 'group:default/shop',
          },
          {
            title: 'an empty answer',
            node: 'spare',
            code: 1,
            path: '/missing',
          },
        ),
    )(
      'of 0.4.0 exits with $code for $title',
      async ({ node, code, team, path = '' }) => {
        readsOnly = team;
        const env = {
          PATH: process.env.PATH,
          BACKSTAGE_URL: new URL(plugin.url).origin + path,
          BACKSTAGE_TOKEN: mockCredentials.user.token(),
          TIMEOUT_SECONDS: '0',
        };
        const exit = await new Promise(done =>
          execFile('sh', ['-c', script, '-', 'one', node], { env }, error =>
            done(error?.code ?? 0),
          ),
        );
        expect(exit).toBe(code);
      },
    );
  },
);
