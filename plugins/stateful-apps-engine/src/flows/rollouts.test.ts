import { loadFixture } from '../__fixtures__';
import { memberInputs } from '../__fixtures__/memberInputs';
import { chartApp, refusalOf } from '../__testUtils__/chartApp';
import { breakRollout, readyFor } from '../__testUtils__/rollouts';
import { forecast } from '../forecast/forecast';
import { planRepair } from '../operations/plan/planRepair';
import { AppObjects } from '../recommendations/__testUtils__/AppObjects';
import { describeRolloutEffect } from '../recommendations/replicaHelpers';
import { assessApp } from '../status/assessApp';

const ROLL_OUT = { type: 'roll-out' };
const LOSE_FIRST = { type: 'lose-pods', ordinals: [0] };
const DRAIN = { type: 'drain-node', node: 'node-0' };

function stuck(change = {}, inputs = chartApp({ replicas: 3 })) {
  Object.assign(inputs.statefulSet, change);
  for (const volume of inputs.persistentVolumes) delete volume.pinnedToNodes;
  return breakRollout(inputs, inputs.pods.length - 1);
}

function consul(fixture, traits = {}) {
  const inputs = loadFixture(fixture);
  Object.assign(inputs.statefulSet, { podManagementPolicy: 'Parallel' });
  const { consul: usual } =
    AppObjects.load('course-2').inputs().statefulSet.app;
  inputs.statefulSet.app.consul = { ...usual, ...traits };
  return inputs;
}

describe('the status of a stuck rollout', () => {
  const statusOf = inputs => assessApp(inputs, 1).verdict;

  it.each([
    ['Parallel', true],
    ['OrderedReady', false],
  ])(
    'leads with the steps that end the danger, under %s',
    (policy, isUnreadyReplaced) => {
      const { reason, next } = statusOf(stuck({ podManagementPolicy: policy }));
      expect(reason).toBe('RolloutStuck');
      expect(next.sentence).toMatch(
        /^Roll back now, or raise the partition to 3.*deleted or evicted/,
      );
      expect(/1\.37.*turns unready/.test(next.sentence)).toBe(
        isUnreadyReplaced,
      );
      expect(next.command).toContain('{"partition":3}');
      expect(next.requests).toEqual([{ repair: 'roll-back' }]);
    },
  );

  it('names no danger once the partition holds the other pods', () => {
    const { sentence, next } = statusOf(stuck({ partition: 2 }));
    expect(sentence + next.sentence).not.toMatch(/While the rollout|partition/);
    expect(next.command).toBeUndefined();
  });

  it('names only deletions under OnDelete', () => {
    const { sentence, next } = statusOf(stuck({ updateStrategy: 'OnDelete' }));
    expect(sentence).toMatch(/deleted or evicted gets the new template too\.$/);
    expect(next.command).toBeUndefined();
  });

  it('never advises giving the broken template to a pod that crashes', () => {
    const inputs = stuck();
    Object.assign(inputs.pods[0].containers[0], {
      state: 'waiting',
      reason: 'CrashLoopBackOff',
    });
    inputs.pods[0].conditions[0].status = 'False';
    const { verdict, identities } = assessApp(inputs, 1);
    expect(identities[0].next.sentence).toMatch(/^Keep pod db-0/);
    expect(verdict.next.requests).toEqual([{ repair: 'roll-back' }]);
  });

  it('is the same if the new pod cannot be created', () => {
    const inputs = stuck();
    inputs.pods.pop();
    inputs.events.push({
      name: 'rejected',
      involved: { kind: 'StatefulSet', name: 'db', uid: 'db' },
      type: 'Warning',
      reason: 'FailedCreate',
      message:
        'create Pod db-2 in StatefulSet db failed error: pods "db-2" is forbidden: serviceaccount "typo" not found',
      lastTimestamp: inputs.now,
    });
    const { reason, next } = statusOf(inputs);
    expect(reason).toBe('PodNotCreated');
    expect(next.sentence).toMatch(/^Roll back now.*Fix the reported error/);
    expect(refusalOf(planRepair(inputs, next.requests[0]))).toBe('');
    expect(forecast(inputs, LOSE_FIRST).sentence).toContain('db-0 stays down');

    inputs.pods[1].revision = inputs.statefulSet.status.updateRevision;
    expect(statusOf(inputs).next.sentence).toMatch(/^Fix the reported error/);
  });

  it('names the danger beside a more urgent fault', () => {
    const inputs = stuck();
    inputs.claims[0].deletionTimestamp = inputs.claims[0].creationTimestamp;
    expect(statusOf(inputs)).toMatchObject({
      reason: 'VolumeTerminating',
      sentence: expect.stringContaining('turns unready'),
    });
  });
});

describe('a pod that stops during a rollout', () => {
  it.each([
    [{}, LOSE_FIRST],
    [{}, DRAIN],
    [{ updateStrategy: 'OnDelete' }, LOSE_FIRST],
    [{ podManagementPolicy: 'OrderedReady' }, DRAIN],
  ])('stays down with the broken template: %j, %j', (change, question) => {
    const {
      outcome,
      sentence,
      summary = sentence,
    } = forecast(stuck(change), question);
    expect(outcome).toBe('reduced');
    expect(summary).toContain('the template with which db-2 fails');
  });

  it('returns below the partition', () => {
    const { outcome, sentence } = forecast(stuck({ partition: 1 }), LOSE_FIRST);
    expect(outcome).toBe('interrupted');
    expect(sentence).not.toContain('template');
  });

  it('returns with a template that another pod runs', () => {
    const inputs = stuck();
    inputs.pods[1].revision = inputs.pods[2].revision;
    const { outcome, sentence } = forecast(inputs, LOSE_FIRST);
    expect(outcome).toBe('interrupted');
    expect(sentence).toContain('db-0 gets the pending pod template');
  });

  it('costs the quorum', () => {
    const inputs = stuck({}, memberInputs([{}, {}, 'silent']));
    expect(forecast(inputs, LOSE_FIRST).outcome).toBe('quorum-lost');
  });

  it('is not restarted into the broken template, unless it is down', () => {
    const inputs = stuck({ updateStrategy: 'OnDelete' });
    const refusal = request => refusalOf(planRepair(inputs, request));
    expect(refusal({ repair: 'restart-pod', ordinal: 0 })).toContain('db-2');
    expect(refusal({ repair: 'restart-pod', ordinal: 2 })).toBe('');
    expect(refusal({ repair: 'roll-back' })).toBe('');
  });
});

describe('servers whose readiness needs a leader', () => {
  const NEEDS_LEADER = {
    readyBy: '/v1/status/leader',
    leavesOnTerminate: false,
    preStop: undefined,
  };

  it('are replaced out of turn after an election in a rollout', () => {
    const outOfTurn = (traits, change = {}) => {
      const inputs = consul('consul-persistent-healthy', traits);
      Object.assign(inputs.statefulSet, change);
      return forecast(inputs, ROLL_OUT).notKnown.some(it =>
        it.includes('turns unready'),
      );
    };
    expect(outOfTurn(NEEDS_LEADER)).toBe(true);
    expect(outOfTurn({ ...NEEDS_LEADER, readyBy: undefined })).toBe(false);
    expect(
      outOfTurn(NEEDS_LEADER, { podManagementPolicy: 'OrderedReady' }),
    ).toBe(false);
  });

  it('lose data without a PVC once a stuck rollout costs the quorum', () => {
    const lost = traits =>
      forecast(stuck({}, consul('consul-no-volume', traits)), LOSE_FIRST)
        .steps.flatMap(it => it.lost)
        .join();
    expect(lost(NEEDS_LEADER)).toContain('All Consul data');
    expect(lost({})).not.toContain('All Consul data');
  });
});

describe('pods that are ready but not available', () => {
  it('stop together in the forecast of a rollout', () => {
    const { sentence, mayStayAvailable } = forecast(
      readyFor(chartApp({ replicas: 3 }), 9, 9, 9),
      ROLL_OUT,
    );
    expect(sentence).toMatch(
      /1\.37, db-0, db-1 and db-2 are deleted at once.*600 s.*The app is down/,
    );
    expect(mayStayAvailable).toBeUndefined();

    const { steps } = forecast(
      readyFor(loadFixture('consul-persistent-healthy'), 9, 9, 700),
      ROLL_OUT,
    );
    expect(steps[0].identities).toEqual([
      expect.stringMatching(/-0$/),
      expect.stringMatching(/-1$/),
    ]);
  });

  it('are named by recommendations that change the template', () => {
    const { statefulSet } = readyFor(chartApp({ replicas: 3 }), 9, 9, 9);
    expect(describeRolloutEffect(statefulSet)).toContain(
      'ready for less than 600 s',
    );
  });
});
