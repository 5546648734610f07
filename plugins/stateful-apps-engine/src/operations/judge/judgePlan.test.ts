import * as fc from 'fast-check';
import { budget, chartApp } from '../../__testUtils__/chartApp';
import { planOperation } from '../plan/planOperation';
import { findHarm } from './__testUtils__/findHarm';
import { APPS, HAZARDS } from './__testUtils__/hazards';
import { SHARED_CHECKS } from './judgePlan';
import { actionsOfRerun, judgeRerun, podsToCorrect } from './judgeRerun';
import {
  APP_NAMES,
  EXAMPLES,
  harmIn,
  HAZARD_NAMES,
} from './__testUtils__/situations';

describe('a plan that can be approved', () => {
  it('loses no unnamed data, and gives up no majority, PDB or working pod', () => {
    for (const example of EXAMPLES)
      expect([example, harmIn(example, SHARED_CHECKS)]).toEqual([example, []]);
  }, 60_000);

  it.each(APP_NAMES)('exists for restarting %s while it is healthy', name => {
    const plan = planOperation(APPS[name]().inputs, { repair: 'restart' });
    expect(plan?.steps.length).toBeGreaterThan(0);
  });
});

it('restarts every healthy app without a hazard, and asks for no consent', async () => {
  const scratch = Object.entries({
    tmp: '/tmp',
    run: '/var/run/db',
    shm: '/dev/shm',
    logs: '/opt/db/logs',
    conf: '/data/conf',
    home: '/home/db',
    cache: '/var/cache/db',
  });
  const shapes = fc.record({
    replicas: fc.integer({ min: 1, max: 5 }),
    image: fc.constantFrom(
      'example/db',
      'redis:8',
      'bitnami/zookeeper',
      'hashicorp/vault',
    ),
    emptyDirs: fc.subarray(scratch).map(Object.fromEntries),
    spec: fc.record({
      podManagementPolicy: fc.constantFrom('Parallel', 'OrderedReady'),
      updateStrategy: fc.record({
        type: fc.constantFrom('RollingUpdate', 'OnDelete'),
      }),
    }),
    metadata: fc.constantFrom(
      {},
      { annotations: { 'meta.helm.sh/release-name': 'db' } },
    ),
    others: fc.subarray([budget({ maxUnavailable: 1 }, 1)]),
    nodeOf: fc.constantFrom(undefined, () => 0),
  });
  await fc.assert(
    fc.property(
      shapes,
      fc.constantFrom('restart', 'restart-pod'),
      (shape, repair) => {
        const { refusedBy, risks, loss } = planOperation(chartApp(shape), {
          repair,
          ordinal: 0,
        });
        expect({ refusedBy, risks, loss }).toEqual({});
      },
    ),
  );
});

it('refuses a create request that does any harm', async () => {
  let allowed = 0;
  await fc.assert(
    fc.property(
      fc.constantFrom('Consul on PVCs', 'nginx on PVCs'),
      fc.array(fc.tuple(fc.constantFrom(...HAZARD_NAMES), fc.nat(2)), {
        maxLength: 2,
      }),
      fc.integer({ min: 1, max: 4 }),
      fc.boolean(),
      (name, hazards, replicas, replaces) => {
        const app = APPS[name]();
        const { inputs } = app;
        for (const [hazard, index] of hazards)
          HAZARDS[hazard](app, index % inputs.pods.length);
        const rerun = {
          after: { ...inputs.statefulSet, replicas, minReadySeconds: 30 },
          replaces,
        };
        const { refusals, unaccepted } = judgeRerun(inputs, rerun);
        if (refusals.length + unaccepted.length > 0) return;
        allowed += 1;
        const harm = findHarm(app, {
          steps: actionsOfRerun(inputs, rerun).map(action => ({ action })),
        });
        const isCorrection = podsToCorrect(inputs).length > 0;
        expect(harm.filter(it => !isCorrection || /data/.test(it))).toEqual([]);
      },
    ),
    { numRuns: 300 },
  );
  expect(allowed).toBeGreaterThan(50);
});
