import * as fc from 'fast-check';
import { FIXTURE_NAMES, FixtureName, loadFixture } from '../__fixtures__';
import {
  AppInputs,
  Forecast,
  FORECAST_OUTCOMES,
  ForecastOutcome,
  ForecastQuestion,
  StatefulSetFacts,
} from '../common';
import { AppObjects } from '../recommendations/__testUtils__/AppObjects';
import { withTemplate } from './__testUtils__/withTemplate';
import { forecast } from './forecast';

const lose = (...ordinals: number[]) =>
  ({ type: 'lose-pods', ordinals }) as const;
const remove = (...ordinals: number[]) =>
  ({ type: 'delete-pods', ordinals }) as const;
const simulateScale = (replicas: number) =>
  ({ type: 'scale', replicas }) as const;
const drain = (node: string) => ({ type: 'drain-node', node }) as const;
const simulateNodeLoss = (node: string) =>
  ({ type: 'lose-node', node }) as const;
const ROLL_OUT = { type: 'roll-out' } as const;

/** Live and total voters after each step, for example `2/3`. */
function voters({ steps }: Forecast): string[] {
  return steps.flatMap(({ quorum }) =>
    quorum ? [`${quorum.aliveVoters}/${quorum.voters}`] : [],
  );
}

type Row = [ForecastQuestion, ForecastOutcome, string, RegExp];

/** The recorded app with the pod template that a manifest gives it. */
function given(
  fixture: FixtureName,
  manifest: string,
  change?: Partial<StatefulSetFacts>,
): AppInputs {
  return withTemplate(loadFixture(fixture), AppObjects.load(manifest), change);
}

describe('forecast', () => {
  describe('three servers without volumes, one per node, that leave gracefully', () => {
    const inputs = given('consul-no-volume', 'course-2');
    it.each<Row>([
      [
        lose(1),
        'continues',
        '2/3 2/3 3/3',
        /^Writes continue without interruption/,
      ],
      [lose(0), 'interrupted', '2/3 2/3 3/3', /^Writes stop temporarily/],
      [lose(1, 2), 'quorum-lost', '1/3 1/3', /not delete or restart consul-0/],
      [lose(0, 1, 2), 'data-lost', '0/3 0/3 3/3', /an empty cluster replaces/],
      [
        remove(1),
        'continues',
        '2/2 2/2 3/3',
        /Can tolerate 1 more server failure/,
      ],
      [remove(1, 2), 'at-risk', '1/1 1/1 3/3', /depends on timing/],
      [remove(0, 1, 2), 'data-lost', '0/3 0/3 3/3', /All data is lost/],
      [
        simulateScale(1),
        'at-risk',
        '2/2 1/1',
        /grace period is 10 s, .* up to 12 s to leave/,
      ],
      [simulateScale(0), 'data-lost', '2/2 1/1 0/1 0/1', /All data is lost/],
      [simulateScale(4), 'reduced', '3/3', /consul-3 stays down/],
      [drain('node-2'), 'reduced', '2/2 2/2', /consul-1 stays down/],
      [
        simulateNodeLoss('node-2'),
        'reduced',
        '2/3 2/3 2/2',
        /consul-1 stays down/,
      ],
      [ROLL_OUT, 'at-risk', '2/2 2/2 1/1 1/1 1/1 1/1 3/3', /minReadySeconds/],
    ])('%j: %s, with %s voters', (question, outcome, counts, sentence) => {
      const result = forecast(inputs, question);
      expect(result.outcome).toBe(outcome);
      expect(voters(result).join(' ')).toBe(counts);
      expect(result.sentence).toMatch(sentence);
      expect(result.notKnown).toEqual([]);
    });

    it('names what prevents scheduling', () => {
      const [, waits] = forecast(inputs, drain('node-2')).steps;
      expect(waits.blockers).toMatchObject([{ reason: 'AntiAffinity' }]);
    });

    it('continues a rollout if each server is a voter before the next is replaced', () => {
      const patient = given('consul-no-volume', 'course-2', {
        minReadySeconds: 60,
      });
      const result = forecast(patient, ROLL_OUT);
      expect(result.outcome).toBe('continues');
      expect(voters(result)).not.toContain('1/1');
    });

    it.each([simulateScale(1), remove(1, 2)])(
      'continues writes for %j if servers have time to leave',
      question => {
        const unhurried = given('consul-no-volume', 'course-2', {
          terminationGracePeriodSeconds: 30,
        });
        const { sentence } = forecast(unhurried, question);
        expect(sentence).toMatch(/^Writes continue/);
      },
    );

    it('accounts for a server that is not a voter again yet', () => {
      const healing = given('consul-one-lost-healing', 'course-2');
      const result = forecast(healing, lose(1));
      expect(result.outcome).toBe('quorum-lost');
      expect(result.verdict).toBe('QuorumLost');
    });
  });

  describe('three servers of which one does not follow the leader', () => {
    it.each<[string, FixtureName, string, ...Row]>([
      [
        'as its port is blocked',
        'consul-port-blocked',
        'course-2',
        lose(2),
        'quorum-lost',
        '1/3 1/3',
        /^Quorum is lost and does not recover automatically/,
      ],
      [
        'and which is the one that is lost',
        'consul-port-blocked',
        'course-2',
        lose(1),
        'continues',
        '2/3 2/3 3/3',
        /^Writes continue without interruption/,
      ],
      [
        'as the others do not know its new address yet',
        'consul-persistent-one-lost',
        'course-3',
        lose(2),
        'interrupted',
        '1/3 1/3 3/3',
        /^Writes stop temporarily and resume automatically/,
      ],
    ])('%s', (_, fixture, manifest, question, outcome, counts, sentence) => {
      const result = forecast(given(fixture, manifest), question);
      expect(result.outcome).toBe(outcome);
      expect(voters(result).join(' ')).toBe(counts);
      expect(result.sentence).toMatch(sentence);
    });
  });

  describe('three servers without volumes that do not leave', () => {
    const inputs = given('consul-no-volume', 'course-1');
    it.each<Row>([
      [simulateScale(2), 'reduced', '2/3 2/2', /One more server failure/],
      [
        simulateScale(1),
        'quorum-lost',
        '2/3 1/3',
        /does not recover automatically/,
      ],
      [
        ROLL_OUT,
        'data-lost',
        '2/3 2/3 1/3 1/3 0/3 0/3 3/3',
        /an empty cluster/,
      ],
    ])('%j: %s, with %s voters', (question, outcome, counts, sentence) => {
      const result = forecast(inputs, question);
      expect(result.outcome).toBe(outcome);
      expect(voters(result).join(' ')).toBe(counts);
      expect(result.sentence).toMatch(sentence);
    });
  });

  describe('three servers, each with a node-local PVC', () => {
    const inputs = given('consul-persistent-healthy', 'course-3');
    it.each<Row>([
      [lose(1, 2), 'interrupted', '1/3 1/3 3/3', /resume automatically/],
      [lose(0, 1, 2), 'interrupted', '0/3 0/3 3/3', /resume automatically/],
      [remove(0, 1, 2), 'interrupted', '0/3 0/3 3/3', /resume automatically/],
      [
        remove(1, 2),
        'continues',
        '1/1 1/1 3/3',
        /Can tolerate 1 more server failure/,
      ],
      [simulateScale(1), 'at-risk', '2/2 1/1 1/1', /depends on timing/],
      [simulateScale(0), 'reduced', '2/2 1/1 0/1 0/1', /stays on the PVCs/],
      [drain('node-2'), 'reduced', '2/2 2/2', /persistent-1 stays down/],
    ])('%j: %s, with %s voters', (question, outcome, counts, sentence) => {
      const result = forecast(inputs, question);
      expect(result.outcome).toBe(outcome);
      expect(voters(result).join(' ')).toBe(counts);
      expect(result.sentence).toMatch(sentence);
      expect(result.steps.flatMap(({ lost }) => lost)).toEqual([]);
    });

    it('says that the last server may take more than a minute', () => {
      const last = forecast(inputs, lose(0, 1, 2)).steps.at(-1)!;
      expect(last.seconds).toEqual([5, 80]);
    });

    it('names the volume that is pinned to the drained node', () => {
      const blockers = forecast(inputs, drain('node-2')).steps.flatMap(
        step => step.blockers,
      );
      expect(blockers).toMatchObject([
        {
          reason: 'PinnedVolume',
          sentence: expect.stringMatching(/only on node-2/),
        },
      ]);
    });
  });

  describe('servers that are ready only when there is a leader', () => {
    function waiting(
      ...[fixture, manifest, change]: Parameters<typeof given>
    ): AppInputs {
      const inputs = given(fixture, manifest, change);
      const { consul } = inputs.statefulSet.app;
      consul!.readyBy = 'consul operator raft list-peers';
      return inputs;
    }

    it('stop a rollout before the last copy of the data is lost', () => {
      const inputs = waiting('consul-no-volume', 'course-1');
      const result = forecast(inputs, ROLL_OUT);
      expect(result.outcome).toBe('quorum-lost');
      expect(result.sentence).toMatch(/not delete or restart consul-0/);
      expect(result.steps.at(-1)!.blockers).toMatchObject([
        { reason: 'NotReady', sentence: expect.stringMatching(/consul-1 is/) },
      ]);
    });

    it('never recover with OrderedReady', () => {
      const fixture = 'consul-persistent-healthy';
      const ordered = waiting(fixture, 'course-3');
      expect(forecast(ordered, lose(0, 1, 2)).outcome).toBe('quorum-lost');
      const parallel = waiting(fixture, 'course-3', {
        podManagementPolicy: 'Parallel',
      });
      expect(forecast(parallel, lose(0, 1, 2)).outcome).toBe('interrupted');
    });
  });

  it('loses all data of a single server with its node', () => {
    const inputs = given('single', 'course-3');
    expect(forecast(inputs, lose(0)).outcome).toBe('interrupted');
    const result = forecast(inputs, simulateNodeLoss('node-1'));
    expect(result.outcome).toBe('data-lost');
    expect(result.steps.flatMap(({ lost }) => lost)).toHaveLength(1);
  });

  describe('scaling up', () => {
    it('reuses the data on existing PVCs', () => {
      const inputs = given('web-two-identities', 'nginx');
      inputs.statefulSet.replicas = 1;
      inputs.pods = inputs.pods.filter(pod => pod.ordinal === 0);
      const [made] = forecast(inputs, simulateScale(2)).steps;
      expect(made.sentence).toMatch(/on \w+-web-1 is reused/);
    });

    it('creates as many servers as nodes allow, one at a time', () => {
      const inputs = given('consul-no-volume', 'course-2');
      const result = forecast(inputs, simulateScale(5));
      const blockers = result.steps.flatMap(step => step.blockers);
      expect(blockers.map(({ reason }) => reason)).toEqual([
        'AntiAffinity',
        'OrderedReady',
      ]);
      const [node] = inputs.nodes;
      inputs.nodes.push(
        { ...node, name: 'node-4', hostname: 'node-4' },
        { ...node, name: 'node-5', hostname: 'node-5' },
      );
      const roomy = forecast(inputs, simulateScale(5));
      expect(roomy.outcome).toBe('continues');
      expect(roomy.sentence).toMatch(/Can tolerate 2 more server failures/);
      inputs.nodes.at(-1)!.unschedulable = true;
      expect(forecast(inputs, simulateScale(5)).outcome).toBe('reduced');
      expect(forecast(inputs, simulateScale(4)).sentence).toMatch(
        /tolerate 1 more server failure/,
      );
    });
  });

  describe('draining under a disruption budget', () => {
    const budget = (disruptionsAllowed: number, name = 'web') => ({
      uid: name,
      name,
      namespace: 'common-fixtures',
      resourceVersion: '1',
      matchLabels: {},
      disruptionsAllowed,
    });
    function together(...allowed: number[]): AppInputs {
      const inputs = given('web-two-identities', 'nginx');
      for (const pod of inputs.pods) pod.nodeName = 'node-1';
      inputs.persistentVolumes = [];
      inputs.claims = [];
      const { matchLabels } = inputs.statefulSet;
      inputs.disruptionBudgets = allowed.map((count, index) => ({
        ...budget(count, `web-${index}`),
        matchLabels,
      }));
      return inputs;
    }

    it('evicts as many at a time as it allows', () => {
      const ended = (inputs: AppInputs) =>
        forecast(inputs, drain('node-1')).steps.map(step => step.identities);
      expect(ended(together())[0]).toEqual(['web-0', 'web-1']);
      expect(ended(together(1))[0]).toEqual(['web-0']);
      expect(ended(together(1))[2]).toEqual(['web-1']);
    });

    it.each([
      [[0], /allows no further disruption/],
      [[1, 1], /cannot evict a pod that several PodDisruptionBudgets cover/],
    ])('is blocked if the budgets allow %j', (allowed, sentence) => {
      const result = forecast(together(...allowed), drain('node-1'));
      expect(result.outcome).toBe('blocked');
      expect(result.sentence).toMatch(sentence);
    });
  });

  describe('web servers', () => {
    it('come back with their pages, or without', () => {
      const inputs = given('web-two-identities', 'nginx');
      expect(forecast(inputs, lose(1)).outcome).toBe('interrupted');
      const { statefulSet, pods } = inputs;
      statefulSet.claimTemplates = [];
      for (const pod of pods) {
        pod.volumes = [{ name: 'www', source: 'emptyDir' }];
      }
      const result = forecast(inputs, lose(1));
      expect(result.outcome).toBe('data-lost');
      expect(result.sentence).toMatch(
        /^The data that web-1 had on disk is lost/,
      );
      statefulSet.initVolumes = ['www'];
      expect(forecast(inputs, lose(1)).outcome).toBe('interrupted');
    });

    it('lose their data if scaling down deletes the PVCs', () => {
      const inputs = given('web-two-identities', 'nginx');
      expect(forecast(inputs, simulateScale(1)).outcome).toBe('reduced');
      inputs.statefulSet.claimRetention.whenScaled = 'Delete';
      expect(forecast(inputs, simulateScale(1)).outcome).toBe('data-lost');
    });
  });

  describe('unknown data', () => {
    it.each<[FixtureName, RegExp]>([
      ['stale-watch', /watch on pods has been stale/],
      ['probing-off', /Quorum unknown/],
    ])('is reported for %s', (fixture, sentence) => {
      const result = forecast(loadFixture(fixture), lose(1));
      expect(result.outcome).toBe('unknown');
      expect(result.sentence).toMatch(sentence);
    });

    it('matters only if it changes the outcome', () => {
      // The recording lacks anti-affinity rules and leave settings.
      const inputs = loadFixture('consul-no-volume');
      expect(forecast(inputs, lose(1)).outcome).toBe('continues');
      const result = forecast(inputs, remove(1, 2));
      expect(result.outcome).toBe('unknown');
      expect(result.notKnown).toEqual([
        expect.stringMatching(/whether servers leave Consul/),
      ]);
      expect(result.sentence).toMatch(/Worst case: .* Best case: /);
    });

    it('includes the effect on apps other than Consul and web servers', () => {
      const inputs = given('web-two-identities', 'nginx');
      inputs.statefulSet.app = { kind: 'other', settings: [] };
      const result = forecast(inputs, lose(1));
      expect(result.sentence).toMatch(
        /^web-1 stops.*How the app itself reacts is unknown/,
      );
      expect(result.verdict).toBeUndefined();
      expect(forecast(inputs, drain('node-3')).outcome).toBe('unaffected');
    });
  });

  it('returns a consistent forecast for every app and scenario', async () => {
    const ordinals = fc.array(fc.nat(5), { minLength: 1, maxLength: 6 });
    const node = fc.constantFrom('node-1', 'node-2', 'node-3', 'node-9');
    const question: fc.Arbitrary<ForecastQuestion> = fc.oneof(
      fc.record({ type: fc.constant('lose-pods' as const), ordinals }),
      fc.record({ type: fc.constant('delete-pods' as const), ordinals }),
      fc.record({ type: fc.constant('drain-node' as const), node }),
      fc.record({ type: fc.constant('lose-node' as const), node }),
      fc.record({ type: fc.constant('scale' as const), replicas: fc.nat(9) }),
      fc.constant(ROLL_OUT),
    );
    const inputsOf = (fixture: FixtureName, isRecorded: boolean) => {
      const manifest = fixture.startsWith('web') ? 'nginx' : 'course-2';
      return isRecorded ? loadFixture(fixture) : given(fixture, manifest);
    };
    await fc.assert(
      fc.property(
        fc.constantFrom(...FIXTURE_NAMES),
        fc.boolean(),
        question,
        (fixture, isRecorded, asked) => {
          const result = forecast(inputsOf(fixture, isRecorded), asked);
          expect(Object.keys(FORECAST_OUTCOMES)).toContain(result.outcome);
          const text = JSON.stringify(result);
          expect(text).not.toMatch(/undefined|null|NaN|\[object/);
          for (const { sentence } of [result, ...result.steps]) {
            expect(sentence).toMatch(/^[^\s].*\.$/);
          }
          const last = result.steps.at(-1)?.quorum;
          const goesOn = ['continues', 'interrupted'].includes(result.outcome);
          const isLost = last ? last.aliveVoters! < last.needed! : false;
          expect(goesOn && isLost).toBe(false);
        },
      ),
      { numRuns: 500 },
    );
  });
});
