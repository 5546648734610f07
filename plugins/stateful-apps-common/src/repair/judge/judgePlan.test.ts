import fc from 'fast-check';
import { budget, chartApp } from '../../__testUtils__/chartApp';
import { AppInputs, OPERATIONS } from '../../model';
import { withSnapshots } from '../__testUtils__/withSnapshots';
import { OperationRequest, planOperation } from '../plan/planOperation';
import { findHarm } from './__testUtils__/findHarm';
import { APPS, HAZARDS } from './__testUtils__/hazards';
import { SHARED_CHECKS, SharedCheck } from './judgePlan';
import { actionsOfRerun, judgeRerun, podsToCorrect } from './judgeRerun';

type Situation = [
  app: keyof typeof APPS,
  hazards: Array<[keyof typeof HAZARDS, number]>,
];

const APP_NAMES = Object.keys(APPS) as Array<keyof typeof APPS>;
const HAZARD_NAMES = Object.keys(HAZARDS) as Array<keyof typeof HAZARDS>;

/** The arguments that a request can have, for one replica. Each operation reads its own. */
function argumentsFor({ pods, probes, claims }: AppInputs, ordinal: number) {
  const probe = probes.get(pods[ordinal]?.uid);
  return {
    ordinal,
    replicas: ordinal,
    member: pods[ordinal]?.name ?? 'none',
    nodeId: (probe?.kind === 'consul' && probe.nodeId) || 'none',
    claim: claims[ordinal]?.name ?? 'none',
    size: '10Gi',
    image: 'hashicorp/consul:2.0',
    settings: {},
    snapshot: 'first',
  };
}

/** Plans every operation, and returns the harm of each plan that could be approved. */
function harmIn([name, hazards]: Situation, checks: readonly SharedCheck[]) {
  const app = APPS[name]();
  const inputs = withSnapshots(app.inputs);
  for (const [hazard, index] of hazards) {
    HAZARDS[hazard](app, index % inputs.pods.length);
  }
  const ordinals = [...inputs.pods.keys(), inputs.pods.length + 1];
  return Object.keys(OPERATIONS).flatMap(repair =>
    ordinals.flatMap(ordinal => {
      const request = { repair, ...argumentsFor(inputs, ordinal) };
      // An update of a created app that replaces all pods, and may add two.
      const current = {
        kind: 'consul',
        servers: inputs.pods.length + 2 * (ordinal % 2),
      };
      const change = name.match(/Consul|nginx/) && {
        current,
        update: { wanted: current, replacesPods: true, changes: [{}] },
      };
      const plan = planOperation(
        { ...inputs, change },
        request as OperationRequest,
        checks,
      );
      if (!plan || plan.refusedBy) return [];
      // What follows the replacement of broken pods is judged when they are back.
      const back = plan.steps.findIndex(it => it.action?.updated);
      if (back > 0 && app.truth.down.length > 0) plan.steps.length = back;
      return findHarm(app, plan).map(it => `${repair} ${ordinal}: ${it}`);
    }),
  );
}

/** Every single hazard, and the pairs that only one check catches, so that no seed misses them. */
const EXAMPLES: Situation[] = [
  [
    'Patroni',
    [
      ['lag', 1],
      ['lag', 2],
    ],
  ],
  [
    'Consul on PVCs',
    [
      ['deleteClaim', 1],
      ['lag', 2],
    ],
  ],
  [
    'Consul on PVCs',
    [
      ['lag', 1],
      ['retentionDeletes', 0],
    ],
  ],
  [
    'Consul without volumes',
    [
      ['lag', 1],
      ['lag', 2],
    ],
  ],
  ...APP_NAMES.flatMap(app =>
    HAZARD_NAMES.map((hazard): Situation => [app, [[hazard, 1]]]),
  ),
];

function checkProperty(checks: readonly SharedCheck[]) {
  return fc.check(
    fc.property(
      fc.constantFrom(...APP_NAMES),
      fc.array(fc.tuple(fc.constantFrom(...HAZARD_NAMES), fc.nat(2)), {
        minLength: 2,
        maxLength: 3,
      }),
      (...situation) => {
        expect(harmIn(situation, checks)).toEqual([]);
      },
    ),
    {
      examples: EXAMPLES,
      numRuns: EXAMPLES.length + 40,
      endOnFailure: true,
    },
  );
}

describe('a plan that can be approved', () => {
  it('loses no unnamed data, and gives up no majority, PDB or working pod', () => {
    const { counterexample, errorInstance } = checkProperty(SHARED_CHECKS);
    expect({ counterexample, errorInstance }).toEqual({
      counterexample: null,
      errorInstance: null,
    });
  }, 60_000);

  it.each(SHARED_CHECKS)(
    'can do harm without the check $guard',
    removed => {
      const others = SHARED_CHECKS.filter(check => check !== removed);
      const { errorInstance } = checkProperty(others);
      // An exception in the planner would fail the property too.
      expect(errorInstance).toHaveProperty('matcherResult');
    },
    60_000,
  );

  it.each(APP_NAMES)('exists for restarting %s while it is healthy', name => {
    const plan = planOperation(APPS[name]().inputs, { repair: 'restart' });
    expect(plan?.steps.length).toBeGreaterThan(0);
  });
});

it('restarts every healthy app without a hazard, and asks for no consent', () => {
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
  fc.assert(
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

it('refuses a create request that loses a PVC, and names all its other harm', () => {
  let allowed = 0;
  fc.assert(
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
        const { refusals, warnings } = judgeRerun(inputs, rerun);
        if (refusals.length > 0) return;
        allowed += 1;
        const harm = findHarm(app, {
          steps: actionsOfRerun(inputs, rerun).map(action => ({ action })),
        });
        const isNamed = warnings.length > 0 || podsToCorrect(inputs).length > 0;
        expect(harm.filter(it => !isNamed || /data/.test(it))).toEqual([]);
      },
    ),
    { numRuns: 300 },
  );
  expect(allowed).toBeGreaterThan(50);
});
