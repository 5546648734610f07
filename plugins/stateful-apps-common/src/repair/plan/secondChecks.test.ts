import { loadFixture } from '../../__fixtures__';
import { quorumLostInputs } from '../__testUtils__/quorumLostInputs';
import { runOf } from '../__testUtils__/runOf';
import { gatherRepairFacts } from '../facts/gatherRepairFacts';
import { createOperationCase } from '../facts/OperationCase';
import { checkDataKept } from '../judge/dataKept';
import { lossOf } from '../judge/lossOf';
import { canFormAgainGuard } from '../operations/quorum/guards/canFormAgain';
import { selectsPodsOf } from '../operations/quorum/steps/clients';
import { fitsInUrl } from '../operations/restore/keyWrites';
import { planStrategy } from '../planRepair';
import { votersCondition } from '../run/conditions';
import { configCheckSpec } from '../steps/objects/configCheck';
import { canStopWaiting } from '../steps/progress';

const ROUND = {
  stopped: [],
  deletedClaims: [],
  releasedClaims: [],
  keptClaims: [],
};

it('mounts no projected volume that has a token beside a ConfigMap', () => {
  const sources = [{ configMap: { name: 'ca' } }, { serviceAccountToken: {} }];
  const server = {
    name: 'consul',
    image: 'consul:1.14',
    args: ['agent'],
    volumeMounts: [{ name: 'mixed', mountPath: '/mixed' }],
  };
  const { volumes } = configCheckSpec(
    {
      containers: [server],
      volumes: [{ name: 'mixed', projected: { sources } }],
    },
    server,
  );
  expect(volumes).toContainEqual({
    name: 'mixed',
    emptyDir: { sizeLimit: '64Gi' },
  });
});

describe('if only one of two survivors keeps its data in a restart', () => {
  const found = gatherRepairFacts(quorumLostInputs());
  const survivors = [true, false].map(keepsData => ({
    ...found.survivors[0],
    keepsData,
  }));
  const facts = { ...found, survivors };

  it('restarts neither in place', () => {
    expect(planStrategy(facts).strategy).toBe('save-and-rebuild');
  });

  it('checks that a new cluster can form', () => {
    expect(canFormAgainGuard.check(facts)).toBeDefined();
  });
});

it('waits while one voter is not stable yet', () => {
  const inputs = loadFixture('consul-healthy');
  for (const { autopilot, at } of inputs.probes.values())
    if (autopilot) autopilot.servers[0].stableSince = at;
  expect(votersCondition.check(inputs, runOf(quorumLostInputs()))).toEqual({
    isMet: false,
    sentence: expect.stringContaining('have not been stable'),
  });
});

it('promises another copy only if Raft replicates every deleted PVC', () => {
  const inputs = loadFixture('consul-persistent-healthy');
  const loss = (...deletedClaims) =>
    lossOf(createOperationCase(inputs), [{ ...ROUND, deletedClaims }]);
  const [{ name }] = inputs.claims;
  expect(loss(name).hasOtherCopy).toBe(true);
  expect(loss(name, 'audit-consul-0').hasOtherCopy).toBeUndefined();
});

it('force-deletes no pod whose Terminating PVC another node can mount', () => {
  const guardWith = (...otherNodes) => {
    const inputs = loadFixture('consul-persistent-healthy');
    const { nodeName } = inputs.pods.find(pod => pod.ordinal === 0);
    for (const claim of inputs.claims) claim.deletionTimestamp = inputs.now;
    for (const volume of inputs.persistentVolumes) {
      volume.reclaimPolicy = 'Delete';
      volume.pinnedToNodes = [nodeName, ...otherNodes];
    }
    const app = createOperationCase(inputs);
    const stopped = [app.context.slots[0]];
    return checkDataKept(app, [{ ...ROUND, stopped, isForced: true }]).guard;
  };
  expect(guardWith()).toBeUndefined();
  expect(guardWith('other')).toMatchObject({
    guard: 'DataKept',
    outcome: 'fail',
  });
});

it('lets a waiting run stop only after all steps that return the data', () => {
  const done = { outcome: 'done' };
  const run = {
    request: { repair: 'restore-volumes' },
    why: 'Waiting.',
    plan: {
      steps: ['swap-volumes', 'settle-volumes', 'await'].map(type => ({
        action: { type },
      })),
    },
  };
  expect(canStopWaiting({ ...run, steps: [done, done, {}] })).toBe(true);
  expect(canStopWaiting({ ...run, steps: [done, {}, {}] })).toBe(false);
});

it('ignores a Service whose selector matches only in part', () => {
  const templateLabels = { app: 'consul', release: 'shop' };
  const selects = release =>
    selectsPodsOf({ templateLabels }, { selector: { app: 'consul', release } });
  expect(selects('shop')).toBe(true);
  expect(selects('other')).toBe(false);
});

it('puts no key in a URL that would address another key', () => {
  expect(['a/b', 'a/', 'a/../b', 'a/./b', 'a//b'].filter(fitsInUrl)).toEqual([
    'a/b',
    'a/',
  ]);
});
