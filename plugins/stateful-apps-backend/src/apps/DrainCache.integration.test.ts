import { drainOrder } from '@stateful-apps/engine/forecast';
import request from 'supertest';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { rawNode, rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';
import { AppLookup } from '../status/AppLookup';

jest.mock('@stateful-apps/engine/forecast', () => {
  const real = jest.requireActual('@stateful-apps/engine/forecast');
  return { ...real, drainOrder: jest.fn(real.drainOrder) };
});

const gateway = new FakeGateway();
const clock = new ManualClock();
const computations = drainOrder;
let plugin;

const listNodes = async () =>
  (await request(plugin.url).get('/nodes?cluster=one').expect(200)).body.items;

async function change(resource, object) {
  gateway.put(resource, object);
  await clock.advance(1_000);
}

beforeAll(async () => {
  const pod = rawPod('web', 0);
  pod.spec.nodeName = 'busy';
  gateway.put('nodes', rawNode('spare'));
  gateway.put('nodes', rawNode('busy'));
  gateway.put('pods', pod);
  gateway.put('statefulsets', rawStatefulSet('web', { image: 'busybox' }));
  plugin = await startPlugin({ gateway, clock });
  await plugin.ready('/apps/one/course/web');
  await clock.advance(5_000);
}, 60_000);

beforeEach(async () => {
  await listNodes();
  computations.mockClear();
});

afterAll(() => plugin.stop());

it('computes nothing for an unchanged app, despite heartbeats, time and unrelated objects', async () => {
  await change('persistentvolumes', {
    metadata: { name: 'other', uid: 'other' },
    spec: {},
  });
  await change('nodes', rawNode('spare'));
  await clock.advance(120_000);
  await Promise.all(Array.from({ length: 10 }, listNodes));
  expect(computations).not.toHaveBeenCalled();
});

it('gathers no inputs while nothing changes', async () => {
  const findInputs = jest.spyOn(AppLookup.prototype, 'findInputs');
  await listNodes();
  expect(findInputs).not.toHaveBeenCalled();
  findInputs.mockRestore();
});

it('keeps its results from a gate', async () => {
  computations.mockReturnValueOnce({
    nodes: [
      {
        node: 'busy',
        identities: [],
        forecast: { outcome: 'unaffected', impact: { harm: 'none' } },
      },
    ],
  });
  await change('nodes', rawNode('third'));
  expect((await listNodes())[0].drain).toBe('unaffected');
  const { body } = await request(plugin.url)
    .post('/forecast')
    .send({ cluster: 'one', type: 'drain-node', node: 'busy' })
    .expect(200);
  expect(body.outcome).toBe('interrupted');
});

it('recomputes once another node is cordoned', async () => {
  await change('nodes', { ...rawNode('spare'), spec: { unschedulable: true } });
  await listNodes();
  expect(computations).toHaveBeenCalledTimes(1);
});

it('shows each change of a PDB at once, before the next assessment', async () => {
  const drainWith = async maxUnavailable => {
    gateway.put('poddisruptionbudgets', {
      metadata: { name: 'web', namespace: 'course', uid: 'pdb' },
      spec: { maxUnavailable, selector: { matchLabels: { app: 'web' } } },
      status: { disruptionsAllowed: maxUnavailable },
    });
    await clock.advance(10);
    return (await listNodes())[0].drain;
  };
  expect(await drainWith(0)).toBe('blocked');
  expect(await drainWith(1)).toBe('interrupted');
  expect(await drainWith(0)).toBe('blocked');
});
