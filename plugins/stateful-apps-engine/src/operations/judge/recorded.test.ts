import { loadFixture } from '../../__fixtures__';
import { withFreshness } from '../../__fixtures__/withFreshness';
import { readRecording } from '../../__testUtils__/readRecording';
import {
  AppInputs,
  PodSecurity,
  RepairGuard,
  RepairRequest,
} from '../../common';
import { forecast } from '../../forecast/forecast';
import { advise } from '../../recommendations/advise';
import { approvedRun } from '../__testUtils__/approvedRun';
import { planRepair } from '../plan/planRepair';
import { revisionToStart } from '../plan/revisionToStart';
import { nextMove } from '../run/nextMove';

const RESTART = { repair: 'restart' } as const;
const restartPod = (ordinal: number) =>
  ({ repair: 'restart-pod', ordinal }) as const;
const scale = (replicas: number) => ({ repair: 'scale', replicas }) as const;

function refusalOf(inputs: AppInputs, request: RepairRequest) {
  const { guards, refusedBy, steps } = planRepair(inputs, request)!;
  expect(steps).toEqual([]);
  return guards.find(({ guard }) => guard === refusedBy);
}

function actionsOf(inputs: AppInputs, request: RepairRequest) {
  const { guards, steps } = planRepair(inputs, request)!;
  expect(guards.filter(({ outcome }) => outcome !== 'pass')).toEqual([]);
  return steps.map(({ action }) =>
    action?.type === 'delete-pods' && action.evict ? 'evict' : action?.type,
  );
}

describe('plans for recorded hazards', () => {
  it.each<[string, RepairRequest, RepairGuard, RegExp]>([
    ['bootstrap-one', scale(3), 'CanStart', /bootstrap-expect is 1/],
    ['certificate-expired', RESTART, 'CanStart', /certificate expired at/],
    ['certificate-expired', scale(4), 'CanStart', /certificate expired at/],
    ['claim-terminating', RESTART, 'DataKept', /PVC data-store-1/],
    ['claim-terminating', restartPod(1), 'DataKept', /PVC data-store-1/],
    ['claim-terminating', scale(1), 'DataKept', /PVC data-store-1/],
    ['budget-unmet', restartPod(1), 'DisruptionAllowed', /keep-both/],
    ['budget-unmet', RESTART, 'DisruptionAllowed', /keep-both/],
    ['budget-unmet', scale(1), 'DisruptionAllowed', /keep-both/],
    [
      'merged',
      { repair: 'refresh-volume', ordinal: 1 },
      'OthersHaveData',
      /merged/,
    ],
    ['secret-key-renamed', RESTART, 'CanStart', /login has no key password/],
    ['datacenter-changed', RESTART, 'CanStart', /datacenter other/],
    ['data-dir-moved', RESTART, 'CanStart', /start as an empty cluster/],
    ['service-deleted', scale(3), 'CanStart', /Service consul does not exist/],
  ])('%s refuses %j', (name, request, guard, words) => {
    expect(refusalOf(readRecording(name), request)).toMatchObject({
      guard,
      sentence: expect.stringMatching(words),
    });
  });

  it.each<[string, RepairRequest, string[]]>([
    ['bootstrap-one', RESTART, ['evict', 'await']],
    [
      'certificate-valid',
      RESTART,
      ['evict', 'await', 'evict', 'await', 'evict', 'await'],
    ],
    [
      'corrupt-follower',
      { repair: 'refresh-volume', ordinal: 0 },
      ['save-snapshot', 'delete-claim', 'delete-pods', 'await'],
    ],
    ['claim-terminating', restartPod(0), ['evict', 'await']],
    ['quota-blocked', scale(2), ['change-set', 'await']],
  ])('%s allows %j', (name, request, expected) => {
    expect(actionsOf(readRecording(name), request)).toEqual(expected);
  });

  it('continues a resync after it has deleted the PVC', () => {
    const inputs = loadFixture('consul-persistent-healthy');
    inputs.claims[2].deletionTimestamp = inputs.now;
    expect(refusalOf(inputs, restartPod(2))?.guard).toBe('DataKept');
    expect(
      actionsOf(inputs, { repair: 'refresh-volume', ordinal: 2 }),
    ).toContain('evict');
  });

  it('prints no deletion of the last copy', () => {
    const inputs = readRecording('last-copy-suspended');
    expect(refusalOf(inputs, { repair: 'quorum' })).toMatchObject({
      guard: 'NoWayBack',
      sentence: expect.stringContaining('no responding server has a copy'),
    });
    expect(JSON.stringify(planRepair(inputs))).not.toMatch(/kubectl.* delete /);
  });

  it('says that edits to pages from Git are lost, unless they are on a PVC', () => {
    const lost =
      'Edits to the pages of site-0 are lost: a new pod clones the pages from Git again.';
    const inputs = readRecording('git-pages');
    const answer = forecast(inputs, { type: 'delete-pods', ordinals: [0] });
    expect(answer.sentence).toContain(lost);
    expect(answer.steps.flatMap(step => step.lost)).toEqual([lost]);
    expect(planRepair(inputs, restartPod(0))!.loss?.sentence).toBe(lost);
    const onClaims = planRepair(loadFixture('web-two-identities'), RESTART);
    expect(onClaims).not.toHaveProperty('loss');
  });

  it('says that another app may need a majority', () => {
    const inputs = { ...readRecording('budget-unmet'), disruptionBudgets: [] };
    expect(planRepair(inputs, scale(1))!.risks).toMatchObject([
      { code: 'MajorityRemoved' },
      { code: 'ShardRemoved' },
    ]);
    expect(actionsOf(inputs, RESTART)).toEqual(['change-set', 'await']);
  });
});

describe('a PodDisruptionBudget', () => {
  it('does not protect a pod that is already down', () => {
    const inputs = readRecording('budget-unmet');
    inputs.pods[1].conditions = [];
    expect(actionsOf(inputs, restartPod(1))).toEqual(['delete-pods', 'await']);
  });

  it('is consulted by the printed command too', () => {
    const inputs = readRecording('budget-unmet');
    inputs.disruptionBudgets[0].disruptionsAllowed = 1;
    const [{ commands }] = planRepair(inputs, restartPod(1))!.steps;
    expect(commands[0]).toMatch(
      /store-1\/eviction -f - && kubectl -n \S+ delete pod store-1$/,
    );
  });

  it('allows a scale-down if its limit is relative', () => {
    const inputs = readRecording('budget-unmet');
    inputs.disruptionBudgets[0].minAvailable = '100%';
    expect(actionsOf(inputs, scale(1))).toEqual(['change-set', 'await']);
  });

  it('is listed as not checked if it cannot be read', () => {
    const inputs = withFreshness(
      { ...readRecording('budget-unmet'), disruptionBudgets: [] },
      [{ resource: 'poddisruptionbudgets', state: 'forbidden', since: '' }],
    );
    expect(planRepair(inputs, RESTART)!.notChecked).toContainEqual(
      expect.stringContaining('cannot list poddisruptionbudgets'),
    );
  });
});

describe('the start of a new pod', () => {
  it('is checked only for plans that start one', () => {
    const inputs = readRecording('secret-key-renamed');
    const { updateRevision } = inputs.statefulSet.status;
    expect(revisionToStart(inputs, RESTART)).toBe(updateRevision);
    expect(revisionToStart(inputs, scale(0))).toBeUndefined();
  });

  it('does not keep a pod that is down from being replaced', () => {
    const inputs = readRecording('secret-key-renamed');
    inputs.pods[0].conditions = [];
    expect(actionsOf(inputs, restartPod(0))).toEqual(['delete-pods', 'await']);
  });

  it('is refused after a FailedMount event if the role cannot read ConfigMaps', () => {
    const inputs = readRecording('mount-failed');
    expect(refusalOf(inputs, RESTART)?.sentence).toContain(
      'configmap "settings" not found',
    );
    inputs.podStart!.objects.forEach(object => (object.state = 'present'));
    expect(actionsOf(inputs, RESTART)).toEqual(['change-set', 'await']);
  });

  it('is refused if a new PVC would name a deleted StorageClass', () => {
    const inputs = { ...readRecording('budget-unmet'), storageClasses: [] };
    expect(refusalOf(inputs, scale(3))?.sentence).toContain(
      'StorageClass standard does not exist',
    );
  });
});

describe('a recommendation that replaces pods', () => {
  it('has no commands while a restart would be refused', () => {
    const inputs = readRecording('certificate-valid');
    const itemOf = () =>
      advise(inputs).items.find(({ reason }) => reason === 'NotKeptApart')!;
    expect(itemOf().commands?.join('\n')).toContain('delete pod');
    inputs.claims[1].deletionTimestamp = inputs.now;
    expect(itemOf()).not.toHaveProperty('commands');
    expect(itemOf().remedy).toMatch(/^Do not apply this yet.*data-consul-1/);
  });
});

describe('a scale-up that a quota blocks', () => {
  /** The move some seconds after the StatefulSet was scaled from 2 to 3. */
  function moveAfter(seconds: number, replicas: number) {
    const inputs = readRecording('quota-blocked');
    const { statefulSet, now: at } = inputs;
    const before = { ...inputs, statefulSet: { ...statefulSet, replicas: 2 } };
    const request = scale(3);
    const run = approvedRun(planRepair(before, request)!, {
      request,
      setUid: statefulSet.uid,
    });
    run.steps[0] = { startedAt: at, endedAt: at, outcome: 'done', notes: [] };
    const now = new Date(Date.parse(at) + seconds * 1000).toISOString();
    return nextMove(run, {
      ...inputs,
      now,
      statefulSet: { ...statefulSet, replicas },
    });
  }

  it('names the quota, and stops after a minute', () => {
    const why = expect.stringContaining('exceeded quota: two-pvcs');
    expect(moveAfter(10, 3)).toMatchObject({ move: 'wait', why });
    expect(moveAfter(70, 3)).toMatchObject({ move: 'end', why });
  });

  it('stops once something else has changed the replica count', () => {
    expect(moveAfter(5, 2)).toMatchObject({ move: 'wait' });
    expect(moveAfter(30, 2)).toMatchObject({
      state: 'stopped',
      why: expect.stringContaining('replica count was changed to 2'),
    });
  });
});
