import { RepairHarness } from '../__testUtils__/RepairHarness';

jest.setTimeout(60_000);

const POD = { resource: 'pods', name: 'store-0' };

let rig;
beforeAll(async () => {
  rig = await RepairHarness.start();
});
beforeEach(() => rig.reset());
afterAll(() => rig.stop());

function answerWith(...answers) {
  rig.upstream.answer = (request, response) => {
    const [status, body] = answers.shift();
    request.on('end', () =>
      response
        .writeHead(status, { 'retry-after': '1' })
        .end(JSON.stringify(body)),
    );
  };
}

const send = write =>
  rig.stack.send('POST', `${rig.root}/dry-run`, { body: write });

it.each([
  ['create', 'leases', {}],
  ['patch', 'services', {}],
  ['delete', 'statefulsets', { dryRun: ['All'], propagationPolicy: 'Orphan' }],
  ['evict', 'pods', { deleteOptions: { dryRun: ['All'] } }],
])(
  'sends "%s %s" as a dry run, and returns no object',
  async (verb, resource, body) => {
    answerWith([200, { spec: { hidden: true } }]);
    const response = await send({
      verb,
      resource,
      name: 'store',
      body: { dryRun: [] },
    });
    expect(await response.json()).toEqual({});
    const [seen] = rig.upstream.seen;
    expect(seen.url).toMatch(/\?dryRun=All$/);
    expect(JSON.parse(rig.upstream.bodies[0])).toMatchObject(body);
  },
);

it('reads the memory limits of a pod whose name is taken', async () => {
  const containers = [
    { name: 'store', resources: { limits: { memory: '1Ki' } } },
  ];
  answerWith(
    [
      409,
      {
        message:
          'pods "store-0" already exists, the server was not able to generate a unique name for the object',
      },
    ],
    [201, { spec: { containers, resources: { limits: { memory: '2Ki' } } } }],
  );
  expect(await (await send({ ...POD, verb: 'create' })).json()).toEqual({
    containers: [{ name: 'store', memoryLimitBytes: 1024 }],
    memoryLimitBytes: 2048,
  });
});

it('does not repeat an eviction that a PDB refuses', async () => {
  answerWith([429, { message: 'Cannot evict pod' }], [201, {}]);
  expect(await (await send({ ...POD, verb: 'evict' })).json()).toEqual({
    error: { reason: 'throttled', message: 'Cannot evict pod' },
  });
});

it.each([
  ['create', 'secrets'],
  ['patch', 'pods'],
  ['evict', 'services'],
  ['patch', 'persistentvolumes'],
])('refuses to %s %s that a repair could not', async (verb, resource) => {
  answerWith([200, { spec: { claimRef: { namespace: 'other' } } }]);
  expect((await send({ verb, resource, name: 'store' })).ok).toBe(false);
  expect(rig.upstream.seen.filter(it => it.method !== 'GET')).toEqual([]);
});

it('lists only the quotas without a scope', async () => {
  const quota = {
    metadata: { name: 'all' },
    spec: { hard: { pods: '1k' } },
    status: { used: { pods: '3' } },
  };
  const scoped = { ...quota, spec: { ...quota.spec, scopes: ['BestEffort'] } };
  answerWith([200, { items: [quota, scoped] }]);
  expect(
    await (await rig.stack.send('GET', `${rig.root}/quotas`)).json(),
  ).toEqual({
    items: [{ name: 'all', resource: 'pods', hard: 1000, used: 3 }],
  });
});
