import { FIXTURE_NAMES, loadFixture } from '../../__fixtures__';
import { approvedRun } from '../__testUtils__/approvedRun';
import { quorumLostInputs } from '../__testUtils__/quorumLostInputs';
import { withSnapshots } from '../__testUtils__/withSnapshots';
import { APPS, HAZARDS } from '../judge/__testUtils__/hazards';
import { planRepair } from '../plan/planRepair';
import { nextMove } from '../run/nextMove';
import {
  CONFIRMATIONS,
  deadEnds,
  refusals,
  statusOf,
} from './__testUtils__/deadEnds';
import { suggestAfterRun } from './suggestions';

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
