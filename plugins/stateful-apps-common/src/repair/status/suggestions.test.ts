import fc from 'fast-check';
import { FIXTURE_NAMES, loadFixture } from '../../__fixtures__';
import { budget, chartApp, PEERS } from '../../__testUtils__/chartApp';
import { assessWithClock } from '../../assess/assessApp';
import { approvedRun } from '../__testUtils__/approvedRun';
import { quorumLostInputs } from '../__testUtils__/quorumLostInputs';
import { withSnapshots } from '../__testUtils__/withSnapshots';
import { APPS, HAZARDS } from '../judge/__testUtils__/hazards';
import { nextMove } from '../nextMove';
import { offerRepairs } from '../plan/offerRepairs';
import { offerVolumeOperations } from '../plan/offerVolumeOperations';
import { planRepair } from '../planRepair';
import { suggestAfterRun, withWaysForward } from './suggestions';
import { withOperation } from './withOperation';

/** These prechecks wait for an operator to confirm that a host is off. */
const CONFIRMATIONS = ['LostServersFenced', 'GoneForGood'];

const statusOf = inputs => withOperation(assessWithClock(inputs, 1), {});

function refusals(inputs, request, view = statusOf(inputs)) {
  const plan = withWaysForward(planRepair(inputs, request), request, {
    inputs,
    view,
  });
  return plan.wait
    ? []
    : plan.guards.filter(
        it => it.outcome === 'fail' && !CONFIRMATIONS.includes(it.guard),
      );
}

/** Clicks every suggested button, and returns the paths that end in a refusal or in a circle. */
function deadEnds(inputs, hasSecondFault = false) {
  const view = statusOf(inputs);
  const follow = (request, path) => {
    const here = [...path, JSON.stringify(request)];
    if (path.includes(here.at(-1))) return [`${here} is a circle`];
    const failed = refusals(inputs, request, view);
    const next = failed.flatMap(it => it.next ?? []);
    if (failed.length > 0 && next.length === 0 && path.length > 0)
      return [`${here}: ${failed[0].sentence}`];
    return next.flatMap(it => follow(it, here));
  };
  return [
    ...(view.verdict.next?.requests ?? []).flatMap(it =>
      follow(it, hasSecondFault ? [] : ['status']),
    ),
    ...[
      ...offerRepairs(view),
      ...offerVolumeOperations(view),
      { repair: 'restart' },
    ].flatMap(it => follow(it, [])),
  ];
}

it.each(FIXTURE_NAMES)(
  'each button of %s passes, waits or asks for a confirmation',
  name => {
    for (const inputs of [
      loadFixture(name),
      withSnapshots(loadFixture(name)),
    ]) {
      const refused = (statusOf(inputs).verdict.next?.requests ?? [])
        .flatMap(request => planRepair(inputs, request).guards)
        .filter(
          it =>
            it.outcome !== 'pass' &&
            !it.passesAt &&
            !CONFIRMATIONS.includes(it.guard),
        );
      expect(refused).toEqual([]);
    }
  },
);

describe('scaling empty servers that wait for more', () => {
  const refusal = (change, replicas = 3) => {
    const inputs = loadFixture('consul-bootstrap-expect-unmet');
    change(inputs);
    return planRepair(inputs, { repair: 'scale', replicas }).refusedBy;
  };

  it('passes only up to bootstrap-expect', () => {
    expect([1, 3, 6].map(replicas => refusal(() => {}, replicas))).toEqual([
      'QuorumKept',
      undefined,
      'QuorumKept',
    ]);
  });

  it('starts, and then waits for the cluster', () => {
    const inputs = loadFixture('consul-bootstrap-expect-unmet');
    const request = { repair: 'scale', replicas: 3 };
    const run = approvedRun(planRepair(inputs, request), {
      request,
      setUid: inputs.statefulSet.uid,
    });
    expect(nextMove(run, inputs, 0)).toMatchObject({ move: 'do', step: 0 });
    inputs.statefulSet.replicas = 3;
    const started = { startedAt: inputs.now, notes: [] };
    run.steps = [{ ...started, endedAt: inputs.now, outcome: 'done' }, started];
    expect(nextMove(run, inputs, 0)).toMatchObject({ move: 'wait', step: 1 });
  });

  it('is refused while a server may have data', () => {
    expect(refusal(({ probes, pods }) => probes.delete(pods[0].uid))).toBe(
      'QuorumKept',
    );
  });

  it('is refused onto a leftover PVC', () => {
    const { statefulSet, claims } = loadFixture('web-two-identities');
    expect(
      refusal(inputs => {
        inputs.statefulSet.claimTemplates = statefulSet.claimTemplates;
        inputs.claims = [{ ...claims[0], name: 'www-wait-2' }];
      }),
    ).toBe('QuorumKept');
  });
});

describe('a suggested plan passes, waits, or leads to one that does', () => {
  it.each(FIXTURE_NAMES)('in %s', name => {
    expect(deadEnds(loadFixture(name))).toEqual([]);
  });

  it('with any loss of volumes and snapshots', () => {
    const losses = {
      claim: (app, at) => app.claims.splice(at, 1),
      volume: (app, at) =>
        Object.assign(app.claims[at] ?? {}, {
          phase: 'Lost',
          volumeName: 'gone',
        }),
      node: (app, at) => Object.assign(app.nodes[at], { ready: 'Unknown' }),
      snapshot: (app, at) => app.snapshots.items.splice(at, 1),
      replicas: app => {
        app.statefulSet.replicas = 0;
        app.pods = [];
      },
    };
    fc.assert(
      fc.property(
        fc.constantFrom({}, PEERS),
        fc.constantFrom('Parallel', 'OrderedReady'),
        fc.array(fc.tuple(fc.constantFrom(...Object.keys(losses)), fc.nat(2)), {
          maxLength: 3,
        }),
        (env, podManagementPolicy, chosen) => {
          const app = withSnapshots(
            chartApp({
              replicas: 3,
              env,
              spec: { podManagementPolicy },
              others: [budget({ maxUnavailable: 1 }, 1)],
            }),
          );
          for (const [loss, at] of chosen) losses[loss](app, at);
          expect(deadEnds(app, chosen.length > 1)).toEqual([]);
        },
      ),
      { numRuns: 100 },
    );
  });

  it('with any hazards', () => {
    fc.assert(
      fc.property(
        fc.constantFrom(...Object.keys(APPS)),
        fc.array(
          fc.tuple(fc.constantFrom(...Object.keys(HAZARDS)), fc.nat(2)),
          { maxLength: 3 },
        ),
        (name, hazards) => {
          const app = APPS[name]();
          const inputs = withSnapshots(app.inputs);
          for (const [hazard, index] of hazards)
            HAZARDS[hazard](app, index % inputs.pods.length);
          // The status's own plan waits for an operator to fix a second fault, which its refusal names.
          expect(deadEnds(inputs, hazards.length > 1)).toEqual([]);
        },
      ),
      { numRuns: 150 },
    );
  });
});

it('leads from a restart without a leader to the quorum repair', () => {
  expect(
    refusals(quorumLostInputs(), { repair: 'restart' }).flatMap(
      it => it.next ?? [],
    ),
  ).toEqual([{ repair: 'quorum' }]);
});

it('leads from a restart to the rescue of a terminating PVC', () => {
  const app = APPS['nginx on PVCs']();
  HAZARDS.deleteClaim(app, 0);
  expect(refusals(app.inputs, { repair: 'restart' })[0].next).toMatchObject([
    { repair: 'rescue-claim' },
  ]);
});

it('offers to repeat a restore that changed nothing, unless its backup is at fault', () => {
  const view = statusOf(loadFixture('consul-no-volume'));
  const run = {
    id: 'run',
    state: 'stopped',
    request: { repair: 'restore', backup: 'b' },
    plan: { steps: [] },
    steps: [],
  };
  expect(suggestAfterRun(run, view)).toEqual([run.request]);
  expect(suggestAfterRun({ ...run, isBackupRefused: true }, view)).toEqual([]);
});
