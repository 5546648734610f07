import { chartApp } from '../__testUtils__/chartApp';
import { breakRollout } from '../__testUtils__/rollouts';
import { makePending, report } from '../__testUtils__/waits';
import { createForecastCase } from '../forecast/ForecastCase';
import { describeResult } from '../operations/run/describeResult';
import { assessApp } from '../status/assessApp';

const TYPO = '0/3 nodes are available: persistentvolumeclaim "typo" not found.';

function updated(replicas = 3) {
  const inputs = breakRollout(chartApp({ replicas }), replicas - 1);
  inputs.statefulSet.templateVolumes.push({ name: 'extra', claimName: 'typo' });
  return inputs;
}

function withTypo(replicas = 3) {
  const inputs = updated(replicas);
  makePending(inputs, replicas - 1, 130, TYPO);
  return inputs;
}

function withEvent(reason, message) {
  const inputs = updated();
  return report(inputs, makePending(inputs, 2, 130), reason, message, 10);
}

const stepOf = inputs => assessApp(inputs, 1).verdict.next;
const ROLL_BACK = [{ repair: 'roll-back' }];

describe('an updated pod that requires action', () => {
  it.each([1, 3])('with a mistyped PVC and %i replicas', replicas => {
    const inputs = withTypo(replicas);
    const { sentence, requests } = stepOf(inputs);
    expect(requests).toEqual(ROLL_BACK);
    expect(sentence).toMatch(
      /^Roll back.*Create PVC typo, or correct its name/,
    );
    expect(sentence).not.toMatch(/delete (the )?PVC/i);
    expect(sentence.includes('deleted or evicted')).toBe(replicas > 1);
    expect(createForecastCase(inputs).failedUpdates).toHaveLength(1);
  });

  it.each([
    ['FailedMount', 'for volume "logs" : hostPath type check failed', true],
    ['FailedMount', 'for volume "nfs" : an unheard-of error', true],
    ['FailedMount', 'for volume "pvc-data-db-2" : bad superblock', false],
    ['FailedMount', 'unmounted volumes=[data], timed out', false],
    ['FailedAttachVolume', 'for volume "pvc-data-db-2" : denied', false],
    ['FailedCreatePodSandBox', 'no network', false],
  ])('after %s %s makes the template suspect: %s', (reason, text, suspect) => {
    const inputs = withEvent(reason, text);
    expect(assessApp(inputs, 1).verdict.state).toBe('needs-person');
    expect(stepOf(inputs).requests).toEqual(suspect ? ROLL_BACK : undefined);
  });

  it('does not if another pod is ready with that template', () => {
    const inputs = withTypo();
    inputs.pods[1].revision = inputs.pods[2].revision;
    expect(stepOf(inputs).requests).toBeUndefined();
  });

  it('is to be replaced once the name is corrected', () => {
    const inputs = withTypo();
    inputs.statefulSet.templateVolumes.pop();
    inputs.statefulSet.status.updateRevision = 'db-a';
    expect(stepOf(inputs).requests).toEqual([{ repair: 'free-rollout' }]);
  });
});

it.each([
  [3, true],
  [2, false],
])('says how to lower partition %i: %s', (partition, isSaid) => {
  const inputs = breakRollout(chartApp({ replicas: 3 }), 2);
  inputs.statefulSet.partition = partition;
  const lower = /Partition 3 holds every pod.*"partition":0/;
  expect(lower.test(stepOf(inputs).sentence)).toBe(isSaid);
  expect(lower.test(describeResult({}, ROLL_BACK[0], inputs).why)).toBe(isSaid);
});
