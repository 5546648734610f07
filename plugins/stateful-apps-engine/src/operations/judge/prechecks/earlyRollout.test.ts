import { loadFixture } from '../../../__fixtures__';
import {
  chartApp,
  makeUnready,
  refusalOf,
} from '../../../__testUtils__/chartApp';
import { breakRollout, readyFor } from '../../../__testUtils__/rollouts';
import { planRepair } from '../../plan/planRepair';
import { judgeRerun } from '../judgeRerun';

const RESTART = { repair: 'restart' };
const app = (...seconds) =>
  readyFor(chartApp({ replicas: seconds.length }), ...seconds);
const rerun = (inputs, replaces = true, change = {}) =>
  judgeRerun(inputs, { after: { ...inputs.statefulSet, ...change }, replaces });

describe('a rolling restart', () => {
  it('waits until at most one pod is not available, and says how long', () => {
    const inputs = app(10, 100, 200);
    const { guards, refusedBy } = planRepair(inputs, RESTART);
    const { sentence, passesAt } = guards.find(it => it.guard === refusedBy);
    expect(sentence).toContain('ends in 500 s');

    const after = ms => {
      const now = new Date(Date.parse(passesAt) + ms).toISOString();
      return planRepair({ ...inputs, now }, RESTART).refusedBy;
    };
    expect([after(-1000), after(0)]).toEqual(['QuorumKept', undefined]);
  });

  it.each([
    { podManagementPolicy: 'OrderedReady' },
    { updateStrategy: 'OnDelete' },
    { maxUnavailable: '2' },
  ])('does not wait with %j', change => {
    const inputs = app(10, 10, 700);
    Object.assign(inputs.statefulSet, change);
    expect(refusalOf(planRepair(inputs, RESTART))).toBe('');
  });

  it('does not count pods that are unready', () => {
    const inputs = app(10, 10, 10);
    makeUnready(inputs, 0, 1);
    expect(refusalOf(planRepair(inputs, RESTART))).toBe('');
  });
});

describe('a rerun', () => {
  const TOO_EARLY = [expect.stringContaining('ends in 590 s')];

  it('waits only if it replaces pods', () => {
    expect(rerun(app(10, 10, 10)).refusals).toEqual(TOO_EARLY);
    expect(rerun(app(10, 10, 10), false).refusals).toEqual([]);
    expect(rerun(app(10, 10, 10), false, { replicas: 4 }).refusals).toEqual([]);
  });

  it('is judged by the minReadySeconds that it sets', () => {
    const inputs = app(10, 10, 10);
    expect(rerun(inputs, true, { minReadySeconds: 5 }).refusals).toEqual([]);
    inputs.statefulSet.minReadySeconds = 0;
    expect(rerun(inputs, true, { minReadySeconds: 600 }).refusals).toEqual(
      TOO_EARLY,
    );
  });

  it('of Consul waits for its last server', () => {
    const inputs = readyFor(
      loadFixture('consul-persistent-healthy'),
      10,
      99,
      99,
    );
    expect(rerun(inputs, true, { minReadySeconds: 30 }).refusals).toEqual(
      expect.arrayContaining(TOO_EARLY),
    );
  });

  it.each([[[3]], [[0, 3]]])(
    'only warns if it corrects the template that broke %j',
    broken => {
      const { refusals, warnings } = rerun(
        breakRollout(app(10, 10, 10, 10), ...broken),
      );
      expect(refusals).toEqual([]);
      expect(warnings).toEqual(expect.arrayContaining(TOO_EARLY));
    },
  );
});

describe('the ways out of a stuck rollout', () => {
  it('include a rollback, which names the pods that stop together', () => {
    const inputs = breakRollout(app(10, 10, 10), 2);
    expect(refusalOf(planRepair(inputs, { repair: 'roll-back' }))).toBe('');

    for (const pod of inputs.pods) pod.revision = inputs.pods[2].revision;
    const plan = planRepair(inputs, { repair: 'roll-back' });
    expect(refusalOf(plan)).toBe('');
    expect(plan.notes.join()).toContain('db-0 and db-1 are deleted at once');
  });

  it('include unblocking it', () => {
    const inputs = breakRollout(app(10, 10, 10), 2);
    inputs.statefulSet.status.updateRevision = 'fixed';
    expect(refusalOf(planRepair(inputs, { repair: 'free-rollout' }))).toBe('');
  });
});

it('allows the rollback of a leader, although its election makes the others unready', () => {
  const inputs = loadFixture('consul-persistent-healthy');
  const leader = inputs.pods.find(
    it => inputs.probes.get(it.uid).raft.state === 'Leader',
  );
  const { statefulSet: set } = breakRollout(inputs);
  leader.revision = set.status.updateRevision;
  set.podManagementPolicy = 'Parallel';
  set.app.consul = {
    unread: [],
    joins: [],
    leaderProbes: [],
    env: {},
    readyBy: '/v1/status/leader',
  };
  expect(refusalOf(planRepair(inputs, { repair: 'roll-back' }))).toBe('');
});
