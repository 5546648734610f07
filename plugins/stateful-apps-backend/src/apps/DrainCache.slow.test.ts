import * as fc from 'fast-check';
import request from 'supertest';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { ManualClock } from '../__testUtils__/ManualClock';
import { rawNode, rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';

const NODES = ['a', 'b', 'c', 'd'];
// `east` and `west` are siblings while a Service or a PDB selects both.
const APPS = ['east', 'west', 'web'];
const REPLICAS = 2;

const gateway = new FakeGateway();
const clock = new ManualClock();
const now = () => new Date(clock.now()).toISOString();
const labelsOf = app => ({ app, group: app === 'web' ? 'web' : 'db' });

function putApp({ app, isApart, minReadySeconds, isReplicated }) {
  const set = rawStatefulSet(app, {
    replicas: REPLICAS,
    annotations: isReplicated
      ? { 'stateful-apps.io/replication': 'quorum' }
      : {},
  });
  set.spec.minReadySeconds = minReadySeconds;
  set.spec.template.metadata.labels = labelsOf(app);
  if (isApart)
    set.spec.template.spec.affinity = {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          {
            topologyKey: 'kubernetes.io/hostname',
            labelSelector: { matchLabels: { app } },
          },
        ],
      },
    };
  gateway.put('statefulsets', set);
}

function putPod({ app, ordinal, node, ready, isOrphan }) {
  const pod = rawPod(app, ordinal, { ready });
  Object.assign(pod.metadata.labels, labelsOf(app));
  if (isOrphan) delete pod.metadata.ownerReferences;
  pod.spec.nodeName = node;
  pod.status.conditions[0].lastTransitionTime = now();
  gateway.put('pods', pod);
}

function putNode({ node, unschedulable, ready }) {
  const conditions = [
    {
      type: 'Ready',
      status: ready ? 'True' : 'Unknown',
      lastTransitionTime: now(),
    },
  ];
  gateway.put('nodes', {
    ...rawNode(node),
    spec: { unschedulable },
    status: { conditions },
  });
}

function putSelecting({ resource, group, exists, maxUnavailable }) {
  const uid = `${resource}-${group}`;
  gateway.put(resource, {
    metadata: { name: group, namespace: 'course', uid },
    spec:
      resource === 'services'
        ? { selector: { group }, clusterIP: '10.96.0.1' }
        : { selector: { matchLabels: { group } }, maxUnavailable },
    status: { disruptionsAllowed: maxUnavailable },
  });
  if (!exists) gateway.remove(resource, uid);
}

const mostly = value => fc.nat(4).map(it => (it === 0 ? !value : value));
const change = (apply, fields) =>
  fc.record(fields).map(value => ({ apply, value }));
const app = fc.constantFrom(...APPS);
const node = fc.constantFrom(...NODES);
const anyChange = fc.oneof(
  change(putApp, {
    app,
    isApart: fc.boolean(),
    isReplicated: fc.boolean(),
    minReadySeconds: fc.constantFrom(0, 30),
  }),
  {
    weight: 3,
    arbitrary: change(putPod, {
      app,
      node,
      ordinal: fc.nat(REPLICAS - 1),
      ready: mostly(true),
      isOrphan: fc.nat(9).map(it => it === 0),
    }),
  },
  change(putNode, { node, unschedulable: mostly(false), ready: mostly(true) }),
  change(putSelecting, {
    resource: fc.constantFrom('services', 'poddisruptionbudgets'),
    group: fc.constantFrom('db', 'web'),
    exists: mostly(true),
    maxUnavailable: fc.nat(2),
  }),
  change(({ seconds }) => clock.advance(seconds * 1000), {
    seconds: fc.constantFrom(1, 4, 29, 61, 601),
  }),
);

it('reuses only drains that equal a fresh forecast', async () => {
  for (const name of NODES) putNode({ node: name, ready: true });
  for (const [at, name] of APPS.entries()) {
    putApp({ app: name });
    for (const ordinal of [0, 1])
      putPod({ app: name, ordinal, node: NODES[at + ordinal], ready: true });
  }
  const plugin = await startPlugin({ gateway, clock });
  await plugin.ready('/apps/one/course/web');
  const api = request(plugin.url);
  const outcomes = new Set();
  const changes = await fc.sample(anyChange, 400);
  try {
    for (const [step, { apply, value }] of changes.entries()) {
      await apply(value);
      // Too short for some changes to cause an assessment.
      await clock.advance(step % 2 ? 10 : 300);
      const { body } = await api.get('/nodes?cluster=one').expect(200);
      for (const { name, drain } of body.items) {
        const fresh = await api
          .post('/forecast')
          .send({ cluster: 'one', type: 'drain-node', node: name })
          .expect(200);
        const where = { step, value, name };
        expect({ ...where, drain }).toEqual({
          ...where,
          drain: fresh.body.outcome,
        });
        outcomes.add(drain);
      }
    }
  } finally {
    await plugin.stop();
  }
  expect(outcomes.size).toBeGreaterThan(3);
}, 300_000);
