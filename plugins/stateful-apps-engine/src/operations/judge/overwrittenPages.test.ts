import { loadFixture } from '../../__fixtures__';
import { planRepair } from '../plan/planRepair';

/** Two replicas at the newest revision, and the revision before it. */
function changed(before: string, now: string) {
  const inputs = loadFixture('web-two-identities');
  const { updateRevision } = inputs.statefulSet.status;
  const base = { uid: 'a', resourceVersion: '1' };
  inputs.controllerRevisions = [
    { ...base, name: 'earlier', revision: 1, pageSource: before },
    { ...base, name: updateRevision, revision: 2, pageSource: now },
  ];
  return inputs;
}

function overwritten(inputs, request) {
  const { refusedBy, loss } = planRepair(inputs, request);
  expect(refusedBy).toBeUndefined();
  return loss?.replicas;
}

const ROLL_BACK = { repair: 'roll-back' };

it.each(['RollingUpdate', 'OnDelete'])(
  'counts the PVCs of a stopped app in a rollback under %s',
  updateStrategy => {
    const inputs = changed('git:a', 'git:b');
    Object.assign(inputs.statefulSet, { replicas: 0, updateStrategy });
    inputs.pods = [];
    expect(overwritten(inputs, ROLL_BACK)).toEqual(['web-0', 'web-1']);
  },
);

it('has no loss in a rollback that keeps the source', () => {
  expect(overwritten(changed('git:a', 'git:a'), ROLL_BACK)).toBeUndefined();
});

it('counts a restart only for a pod that has not had the newest source', () => {
  const inputs = changed('git:a', 'git:b');
  inputs.statefulSet.updateStrategy = 'OnDelete';
  inputs.pods.find(it => it.ordinal === 0).revision = 'earlier';
  const restart = ordinal =>
    overwritten(inputs, { repair: 'restart-pod', ordinal });
  expect([restart(0), restart(1)]).toEqual([['web-0'], undefined]);
});

it('has no loss in the rollback of a repository that could not be cloned', () => {
  const inputs = changed('git:a', 'git:b');
  inputs.statefulSet.status.currentRevision = 'earlier';
  const [first, second] = inputs.pods;
  first.revision = 'earlier';
  expect(overwritten(inputs, ROLL_BACK)).toEqual([second.name]);
  second.phase = 'Pending';
  second.containers.unshift({
    name: 'html',
    image: 'alpine/git',
    init: true,
    state: 'terminated',
    exitCode: 128,
    restartCount: 0,
  });
  expect(overwritten(inputs, ROLL_BACK)).toBeUndefined();
});
