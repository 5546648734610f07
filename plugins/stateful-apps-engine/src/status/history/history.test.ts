import { loadFixture } from '../../__fixtures__';
import {
  AppInputs,
  ConsulProbe,
  IdentityChange,
  IdentityIncarnations,
} from '../../common';
import { assessApp } from '../assessApp';
import { nextHistory } from './history';

/** Stores the results of `nextHistory` as the backend does. */
function recorder() {
  let incarnations: IdentityIncarnations = {};
  let history: IdentityChange[] = [];
  return {
    observe(inputs: AppInputs) {
      inputs.history = history;
      const next = nextHistory(incarnations, inputs);
      incarnations = JSON.parse(JSON.stringify(next.incarnations));
      for (const change of next.changes) {
        history = [
          ...history.filter(
            item =>
              item.ordinal !== change.ordinal ||
              item.to.podUid !== change.to.podUid,
          ),
          change,
        ];
      }
      return next.changes;
    },
    view(inputs: AppInputs) {
      return assessApp({ ...inputs, history }, 1);
    },
  };
}

/** consul-persistent with another pod behind ordinal 1. */
function replaced(options: { nodeId?: string; claimUid?: string }): AppInputs {
  const inputs = loadFixture('consul-persistent-healthy');
  inputs.now = '2026-11-22T15:00:00.000Z';
  const pod = inputs.pods[1];
  const probe = inputs.probes.get(pod.uid) as ConsulProbe;
  pod.uid = 'new-pod';
  inputs.probes = new Map(inputs.probes);
  if (options.nodeId) {
    (inputs.probes as Map<string, ConsulProbe>).set('new-pod', {
      ...probe,
      podUid: 'new-pod',
      nodeId: options.nodeId,
    });
  }
  if (options.claimUid) inputs.claims[1].uid = options.claimUid;
  return inputs;
}

describe('nextHistory', () => {
  it('reports no change for a first or repeated observation', () => {
    const history = recorder();
    const inputs = loadFixture('consul-persistent-healthy');
    expect(history.observe(inputs)).toEqual([]);
    expect(history.observe(inputs)).toEqual([]);
    const next = nextHistory({}, inputs);
    expect(nextHistory(next.incarnations, inputs).incarnations).toBe(
      next.incarnations,
    );
  });

  it('does not record "no PVCs" if PVCs cannot be read', () => {
    const history = recorder();
    history.observe({
      ...loadFixture('consul-persistent-healthy'),
      claims: [],
    });
    for (const known of [{}, { nodeId: 'another' }]) {
      const inputs = { ...replaced(known), claims: [] };
      history.observe(inputs);
      expect(history.view(inputs).identities[1].replaced?.claim).toBe(
        'unknown',
      );
    }
  });

  it('adds hasClaims to a stored incarnation', () => {
    const inputs = { ...loadFixture('consul-persistent-healthy'), claims: [] };
    const { incarnations } = nextHistory({}, inputs);
    const stored = { 1: { ...incarnations[1], hasClaims: undefined } };
    expect(nextHistory(stored, inputs).incarnations[1].hasClaims).toBe(true);
  });

  it('reports a pod replacement, and completes it once the node ID is known', () => {
    const history = recorder();
    const first = loadFixture('consul-persistent-healthy');
    const nodeId = (first.probes.get(first.pods[1].uid) as ConsulProbe).nodeId!;
    history.observe(first);

    const second = replaced({});
    expect(history.observe(second)).toEqual([
      {
        ordinal: 1,
        at: '2026-11-22T15:00:00.000Z',
        from: expect.objectContaining({ podUid: first.pods[1].uid, nodeId }),
        to: expect.objectContaining({ podUid: 'new-pod' }),
      },
    ]);
    expect(history.view(second).identities[1].replaced).toEqual({
      at: '2026-11-22T15:00:00.000Z',
      fromUid: first.pods[1].uid,
      toUid: 'new-pod',
      claim: 'same',
      nodeId: 'unknown',
    });

    const third = replaced({ nodeId });
    third.now = '2026-11-22T15:00:30.000Z';
    expect(history.observe(third)).toHaveLength(1);
    expect(history.view(third).identities[1].replaced).toMatchObject({
      at: '2026-11-22T15:00:00.000Z',
      claim: 'same',
      nodeId: 'same',
    });
    expect(history.view(third).identities[0].replaced).toBeUndefined();
  });

  it('reports a new PVC and a new node ID', () => {
    const history = recorder();
    history.observe(loadFixture('consul-persistent-healthy'));
    const inputs = replaced({ nodeId: 'new-node', claimUid: 'new-claim' });
    history.observe(inputs);
    expect(history.view(inputs).identities[1].replaced).toMatchObject({
      claim: 'new',
      nodeId: 'new',
    });
  });

  it('remembers a replica while it has no pod', () => {
    const history = recorder();
    history.observe(loadFixture('consul-persistent-healthy'));
    const without = loadFixture('consul-persistent-healthy');
    without.pods.splice(1, 1);
    expect(history.observe(without)).toEqual([]);
    expect(history.observe(replaced({}))).toHaveLength(1);
  });

  it('records when a pod was first seen to be gone, unless it still exists', () => {
    const first = loadFixture('consul-persistent-healthy');
    const { incarnations } = nextHistory({}, first);
    const [last] = first.pods.slice(-1);
    const pods = first.pods.slice(0, -1);
    const without = { ...first, pods, now: '2026-11-22T15:00:00.000Z' };
    const gone = nextHistory(incarnations, without).incarnations;
    expect(gone).toEqual({
      ...incarnations,
      2: { ...incarnations[2], goneAt: without.now },
    });
    const later = { ...without, now: '2026-11-22T15:01:00.000Z' };
    expect(nextHistory(gone, later).incarnations).toBe(gone);
    expect(nextHistory(gone, first).incarnations).toEqual(incarnations);
    // The StatefulSet has orphaned the pod, which keeps running.
    const released = { ...without, namesakes: [last] };
    expect(nextHistory(incarnations, released).incarnations).toBe(incarnations);
  });

  it.each([
    ['gracefully', [30, 0], 'True', true],
    ['by force', [0], 'True', undefined],
    ['from a lost node', [30, 0], 'Unknown', undefined],
  ] as const)(
    'records whether a pod had time to terminate when deleted %s',
    (_, graces, ready, expected) => {
      const history = recorder();
      const inputs = loadFixture('consul-persistent-healthy');
      history.observe(inputs);
      for (const node of inputs.nodes) node.ready = ready;
      for (const grace of graces) {
        inputs.pods[1].deletionGracePeriodSeconds = grace;
        history.observe(inputs);
      }
      inputs.pods.splice(1, 1);
      history.observe(inputs);
      const [{ from }] = history.observe(replaced({}));
      expect(from.wasTerminating).toBe(expected);
    },
  );

  it('keeps a node ID that a later probe omits', () => {
    const first = loadFixture('consul-persistent-healthy');
    const { incarnations } = nextHistory({}, first);
    const silent = loadFixture('consul-persistent-healthy');
    silent.probes = new Map();
    expect(nextHistory(incarnations, silent)).toEqual({
      incarnations,
      changes: [],
    });
  });

  it('records the data directory that a server reports', () => {
    const inputs = loadFixture('consul-persistent-healthy');
    const [{ uid, mounts }] = inputs.pods;
    const probe = inputs.probes.get(uid) as ConsulProbe;
    probe.config = { dataDir: '/consul/data/raft-of-0' };
    mounts[0].subPath = 'servers';
    const { incarnations } = nextHistory({}, inputs);
    expect(incarnations[0].data).toEqual({
      claim: 'data-consul-persistent-0',
      claimUid: inputs.claims[0].uid,
      path: 'servers/raft-of-0',
    });
    expect(incarnations[1].data).toBeUndefined();
    // The pod template may change later.
    inputs.statefulSet.app.data!.path = '/elsewhere';
    expect(nextHistory(incarnations, inputs).incarnations).toBe(incarnations);
    inputs.probes = new Map();
    expect(nextHistory(incarnations, inputs).incarnations).toBe(incarnations);
  });

  it('reports that a replica has no PVC', () => {
    const history = recorder();
    history.observe(loadFixture('consul-no-volume'));
    const inputs = loadFixture('consul-no-volume');
    inputs.pods[0].uid = 'new-pod';
    history.observe(inputs);
    expect(history.view(inputs).identities[0].replaced?.claim).toBe('none');
  });

  it.each(['stale', 'forbidden', 'loading', 'failed'] as const)(
    'draws no conclusion while pods are %s',
    state => {
      const { incarnations } = nextHistory(
        {},
        loadFixture('consul-persistent-healthy'),
      );
      const inputs = replaced({});
      inputs.freshness.find(item => item.resource === 'pods')!.state = state;
      expect(nextHistory(incarnations, inputs)).toEqual({
        incarnations,
        changes: [],
      });
    },
  );

  it('ignores pods of another StatefulSet', () => {
    const { incarnations } = nextHistory(
      {},
      loadFixture('consul-persistent-healthy'),
    );
    const inputs = replaced({});
    inputs.pods[1].owner!.uid = 'other';
    expect(nextHistory(incarnations, inputs).changes).toEqual([]);
  });
});

it('does not give a pod the PVC of its successor, whose event came first', () => {
  const inputs = loadFixture('consul-persistent-healthy');
  const { incarnations } = nextHistory({}, inputs);
  Object.assign(inputs.claims[1], {
    uid: 'next',
    creationTimestamp: inputs.now,
  });
  expect(nextHistory(incarnations, inputs).incarnations).toBe(incarnations);
});
