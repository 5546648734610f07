import fc from 'fast-check';
import { FIXTURE_NAMES, FixtureName, loadFixture } from '../__fixtures__';
import { AppObjects } from '../advise/__testUtils__/AppObjects';
import {
  AppInputs,
  Forecast,
  FORECAST_OUTCOMES,
  ForecastOutcome,
  ForecastQuestion,
  StatefulSetFacts,
} from '../model';
import { withTemplate } from './__testUtils__/withTemplate';
import { forecast } from './forecast';

const lose = (...ordinals: number[]) =>
  ({ type: 'lose-pods', ordinals } as const);
const remove = (...ordinals: number[]) =>
  ({ type: 'delete-pods', ordinals } as const);
const simulateScale = (replicas: number) =>
  ({ type: 'scale', replicas } as const);
const drain = (node: string) => ({ type: 'drain-node', node } as const);
const simulateNodeLoss = (node: string) =>
  ({ type: 'lose-node', node } as const);
const ROLL_OUT = { type: 'roll-out' } as const;

/** Alive and all voters after each step, for example `2/3`. */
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
  describe('three servers without volumes, one a node, that leave', () => {
    const inputs = given('consul-no-volume', 'course-2');
    it.each<Row>([
      [lose(1), 'continues', '2/3 2/3 3/3', /^Writes go on all the time/],
      [lose(0), 'interrupted', '2/3 2/3 3/3', /^Writes stop for a while/],
      [lose(1, 2), 'quorum-lost', '1/3 1/3', /not delete or restart consul-0/],
      [lose(0, 1, 2), 'data-lost', '0/3 0/3 3/3', /an empty cluster takes/],
      [remove(1), 'continues', '2/2 2/2 3/3', /Can lose 1 more server/],
      [remove(1, 2), 'at-risk', '1/1 1/1 3/3', /may go either way/],
      [remove(0, 1, 2), 'data-lost', '0/3 0/3 3/3', /All data are lost/],
      [
        simulateScale(1),
        'at-risk',
        '2/2 1/1',
        /has 10 s to leave .* up to 12 s/,
      ],
      [simulateScale(0), 'data-lost', '2/2 1/1 0/1 0/1', /All data are lost/],
      [simulateScale(4), 'reduced', '3/3', /consul-3 stays away/],
      [drain('node-2'), 'reduced', '2/2 2/2', /consul-1 stays away/],
      [
        simulateNodeLoss('node-2'),
        'reduced',
        '2/3 2/3 2/2',
        /consul-1 stays away/,
      ],
      [ROLL_OUT, 'at-risk', '2/2 2/2 1/1 1/1 1/1 1/1 3/3', /minReadySeconds/],
    ])('%j: %s, with %s voters', (question, outcome, counts, sentence) => {
      const result = forecast(inputs, question);
      expect(result.outcome).toBe(outcome);
      expect(voters(result).join(' ')).toBe(counts);
      expect(result.sentence).toMatch(sentence);
      expect(result.notKnown).toEqual([]);
    });

    it('names what keeps a pod from its place', () => {
      const [, waits] = forecast(inputs, drain('node-2')).steps;
      expect(waits.blockers).toMatchObject([{ reason: 'AntiAffinity' }]);
    });

    it('lets a roll-out go on when each server votes before the next one goes', () => {
      const patient = given('consul-no-volume', 'course-2', {
        minReadySeconds: 60,
      });
      const result = forecast(patient, ROLL_OUT);
      expect(result.outcome).toBe('continues');
      expect(voters(result)).not.toContain('1/1');
    });

    it.each([simulateScale(1), remove(1, 2)])(
      'lets writes go on at %j when servers have the time to leave',
      question => {
        const unhurried = given('consul-no-volume', 'course-2', {
          terminationGracePeriodSeconds: 30,
        });
        const { sentence } = forecast(unhurried, question);
        expect(sentence).toMatch(/^Writes go on/);
      },
    );

    it('knows of the server that is not a voter again yet', () => {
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
        /^The quorum is lost and does not come back by itself/,
      ],
      [
        'and which is the one that is lost',
        'consul-port-blocked',
        'course-2',
        lose(1),
        'continues',
        '2/3 2/3 3/3',
        /^Writes go on all the time/,
      ],
      [
        'as the others do not know its new address yet',
        'consul-persistent-one-lost',
        'course-3',
        lose(2),
        'interrupted',
        '1/3 1/3 3/3',
        /^Writes stop for a while and go on by themselves/,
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
      [simulateScale(2), 'reduced', '2/3 2/2', /One more loss/],
      [
        simulateScale(1),
        'quorum-lost',
        '2/3 1/3',
        /does not come back by itself/,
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

  describe('three servers with a claim each on the disk of their node', () => {
    const inputs = given('consul-persistent-healthy', 'course-3');
    it.each<Row>([
      [lose(1, 2), 'interrupted', '1/3 1/3 3/3', /go on by themselves/],
      [lose(0, 1, 2), 'interrupted', '0/3 0/3 3/3', /go on by themselves/],
      [remove(0, 1, 2), 'interrupted', '0/3 0/3 3/3', /go on by themselves/],
      [remove(1, 2), 'continues', '1/1 1/1 3/3', /Can lose 1 more server/],
      [simulateScale(1), 'at-risk', '2/2 1/1 1/1', /may go either way/],
      [simulateScale(0), 'reduced', '2/2 1/1 0/1 0/1', /stay in the claims/],
      [drain('node-2'), 'reduced', '2/2 2/2', /persistent-1 stays away/],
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
          sentence: expect.stringMatching(/on node-2 only/),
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

    it('end a roll-out before the last copy of the data is gone', () => {
      const inputs = waiting('consul-no-volume', 'course-1');
      const result = forecast(inputs, ROLL_OUT);
      expect(result.outcome).toBe('quorum-lost');
      expect(result.sentence).toMatch(/not delete or restart consul-0/);
      expect(result.steps.at(-1)!.blockers).toMatchObject([
        { reason: 'NotReady', sentence: expect.stringMatching(/consul-1 is/) },
      ]);
    });

    it('never come back where each waits for the one before', () => {
      const fixture = 'consul-persistent-healthy';
      const ordered = waiting(fixture, 'course-3');
      expect(forecast(ordered, lose(0, 1, 2)).outcome).toBe('quorum-lost');
      const parallel = waiting(fixture, 'course-3', {
        podManagementPolicy: 'Parallel',
      });
      expect(forecast(parallel, lose(0, 1, 2)).outcome).toBe('interrupted');
    });
  });

  it('loses all that a single server has with its machine', () => {
    const inputs = given('single', 'course-3');
    expect(forecast(inputs, lose(0)).outcome).toBe('interrupted');
    const result = forecast(inputs, simulateNodeLoss('node-1'));
    expect(result.outcome).toBe('data-lost');
    expect(result.steps.flatMap(({ lost }) => lost)).toHaveLength(1);
  });

  describe('more servers', () => {
    it('use what is still on the claims of earlier ones', () => {
      const inputs = given('web-two-identities', 'nginx');
      inputs.statefulSet.replicas = 1;
      inputs.pods = inputs.pods.filter(pod => pod.ordinal === 0);
      const [made] = forecast(inputs, simulateScale(2)).steps;
      expect(made.sentence).toMatch(/on \w+-web-1 is used again/);
    });

    it('makes as many as there are nodes for, one after the other', () => {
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
      expect(roomy.sentence).toMatch(/Can lose 2 more servers/);
      inputs.nodes.at(-1)!.unschedulable = true;
      expect(forecast(inputs, simulateScale(5)).outcome).toBe('reduced');
      expect(forecast(inputs, simulateScale(4)).sentence).toMatch(
        /lose 1 more server/,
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
      [[0], /allows no more disruption/],
      [[1, 1], /no pod that several budgets cover/],
    ])('waits where the budgets allow %j', (allowed, sentence) => {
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

    it('lose what was on the claims when scaling down deletes them', () => {
      const inputs = given('web-two-identities', 'nginx');
      expect(forecast(inputs, simulateScale(1)).outcome).toBe('reduced');
      inputs.statefulSet.claimRetention.whenScaled = 'Delete';
      expect(forecast(inputs, simulateScale(1)).outcome).toBe('data-lost');
    });
  });

  describe('what is not known', () => {
    it.each<[FixtureName, RegExp]>([
      ['stale-watch', /pods have not been heard of/],
      ['probing-off', /Quorum unknown/],
    ])('is said of %s', (fixture, sentence) => {
      const result = forecast(loadFixture(fixture), lose(1));
      expect(result.outcome).toBe('unknown');
      expect(result.sentence).toMatch(sentence);
    });

    it('matters only where it makes a difference', () => {
      // Recorded without what keeps the pods apart, and how servers end.
      const inputs = loadFixture('consul-no-volume');
      expect(forecast(inputs, lose(1)).outcome).toBe('continues');
      const result = forecast(inputs, remove(1, 2));
      expect(result.outcome).toBe('unknown');
      expect(result.notKnown).toEqual([
        expect.stringMatching(/whether servers leave Consul/),
      ]);
      expect(result.sentence).toMatch(/At worst: .* At best: /);
    });

    it('is how an app bears it that is neither Consul nor a web server', () => {
      const inputs = given('web-two-identities', 'nginx');
      inputs.statefulSet.app = { kind: 'other', settings: [] };
      expect(forecast(inputs, lose(1)).outcome).toBe('unknown');
      expect(forecast(inputs, drain('node-3')).outcome).toBe('unaffected');
    });
  });

  it('says something sound of every app and every question', () => {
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
    fc.assert(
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
