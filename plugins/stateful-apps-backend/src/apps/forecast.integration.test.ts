import request from 'supertest';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { expectDescribed } from '../__testUtils__/openApi';
import { rawNode, rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';

const APP = '/apps/{cluster}/{namespace}/{name}';
const PATH = '/apps/one/course/web';

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe('the forecast', () => {
  let plugin: Awaited<ReturnType<typeof startPlugin>>;
  const gateway = new FakeGateway();

  async function ask(question: unknown, path = PATH) {
    const { status, body } = await request(plugin.url)
      .post(`${path}/forecast`)
      .send(question as object);
    expectDescribed(`POST ${APP}/forecast`, status, body);
    return { status, body };
  }

  async function drainOrder() {
    const { status, body } = await request(plugin.url).get(
      `${PATH}/drain-order`,
    );
    expectDescribed(`${APP}/drain-order`, status, body);
    return body;
  }

  beforeAll(async () => {
    gateway.put(
      'statefulsets',
      rawStatefulSet('web', { replicas: 2, image: 'nginx' }),
    );
    for (const ordinal of [0, 1]) {
      gateway.put('pods', rawPod('web', ordinal));
    }
    for (const name of ['node-1', 'node-2']) {
      gateway.put('nodes', rawNode(name));
    }
    gateway.put('poddisruptionbudgets', {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'web', namespace: 'course', uid: 'budget' },
      spec: { minAvailable: 2, selector: { matchLabels: { app: 'web' } } },
      status: { disruptionsAllowed: 0 },
    });
    plugin = await startPlugin({ gateway });
    await plugin.ready(PATH);
    while ((await drainOrder()).otherNodes !== 1);
  });

  afterAll(() => plugin.stop());

  it('returns the steps and echoes the question', async () => {
    const question = { type: 'delete-pods', ordinals: [1] };
    const { body } = await ask(question);
    expect(body).toMatchObject({ question, outcome: 'interrupted' });
    expect(body.steps.map((step: any) => step.identities)).toEqual([
      ['web-1'],
      ['web-1'],
    ]);
    expect(Date.parse(body.asOf)).not.toBeNaN();
  });

  it('names the PodDisruptionBudget that blocks a drain, and follows its changes', async () => {
    const question = { type: 'drain-node', node: 'node-1' };
    let { body } = await ask(question);
    while (body.outcome !== 'blocked') ({ body } = await ask(question));
    expect(body.steps[0].blockers).toMatchObject([
      { reason: 'DisruptionBudget', object: 'PodDisruptionBudget/web' },
    ]);
    expect(await drainOrder()).toMatchObject({
      sentence: expect.stringMatching(/^Do not drain node-1/),
      nodes: [{ node: 'node-1', identities: ['web-0', 'web-1'] }],
    });
  });

  it.each([
    [{}, /type/],
    [{ type: 'explode' }, /type/],
    [{ type: 'lose-pods', ordinals: [] }, /ordinals/],
    [{ type: 'lose-pods', ordinals: [-1] }, /ordinals\.0/],
    [{ type: 'lose-pods', ordinals: Array(101).fill(1) }, /ordinals/],
    [{ type: 'scale', replicas: 101 }, /replicas/],
    [{ type: 'scale', replicas: 1, really: true }, /really/],
    [{ type: 'drain-node', node: '../secrets' }, /node/],
  ])('rejects %j with the reason', async (question, complaint) => {
    const { status, body } = await ask(question);
    expect(status).toBe(400);
    expect(body.error.message).toMatch(complaint);
  });

  it('rejects an oversized request', async () => {
    const { status } = await ask({ type: 'x'.repeat(5_000) });
    expect(status).toBe(413);
  });

  it('returns 404 for an unknown app', async () => {
    const { status, body } = await ask(
      { type: 'roll-out' },
      '/apps/one/course/nothing',
    );
    expect(status).toBe(404);
    expect(body.error.message).toMatch(/no StatefulSet nothing/);
  });
});
