import { loadFixture } from '../../../__fixtures__';
import {
  AppInputs,
  caveatsOfRun,
  RepairPlan,
  RepairRequest,
  RepairRun,
} from '../../../common';
import { approvedRun } from '../../__testUtils__';
import { planRepair } from '../../plan/planRepair';
import { nextMove } from '../../run/nextMove';

const GI = 2 ** 30;

function web(): AppInputs {
  const inputs = loadFixture('web-two-identities');
  for (const each of inputs.storageClasses) each.allowVolumeExpansion = true;
  for (const each of inputs.persistentVolumes) each.source = 'csi';
  for (const claim of inputs.claims) {
    Object.assign(claim, { requestedBytes: GI, actualBytes: GI });
  }
  return inputs;
}

function refusalOf(inputs: AppInputs, request: RepairRequest) {
  const { guards, steps } = planRepair(inputs, request)!;
  expect(steps).toEqual([]);
  return guards.find(({ outcome }) => outcome !== 'pass')!;
}

function typesOf({ steps }: RepairPlan) {
  return steps.map(({ action }) => action?.type);
}

/** A run whose first steps finished at the time of the inputs. */
function runAfter(inputs: AppInputs, request: RepairRequest, done: number) {
  const run = approvedRun(planRepair(inputs, request)!, {
    request,
    setUid: inputs.statefulSet.uid,
  });
  const { now } = inputs;
  run.steps.fill(
    { startedAt: now, endedAt: now, outcome: 'done', notes: [] },
    0,
    done,
  );
  return run;
}

function moveAfter(run: RepairRun, inputs: AppInputs, seconds: number) {
  const now = new Date(Date.parse(inputs.now) + seconds * 1000).toISOString();
  return nextMove(run, { ...inputs, now });
}

describe('expand-volumes', () => {
  const EXPAND = { repair: 'expand-volumes', size: '2Gi' } as const;
  const INFEASIBLE = {
    status: 'ControllerResizeInfeasible',
    conditions: [{ type: 'ControllerResizeError', message: 'at most 20Gi' }],
  };

  it('says to change the source of a PVC that has its own manifest', () => {
    const inputs = web();
    expect(planRepair(inputs, EXPAND)!.followUp ?? []).toEqual([]);
    const [claim] = inputs.claims;
    claim.labels = { 'kustomize.toolkit.fluxcd.io/name': 'shop' };
    Object.assign(inputs.statefulSet, {
      claimTemplates: [],
      templateVolumes: [
        { name: 'www', source: 'persistentVolumeClaim', claimName: claim.name },
      ],
    });
    const plan = planRepair(inputs, EXPAND)!;
    const note = /PVC www-web-0 to 2Gi in Flux’s source shop/;
    expect(plan.followUp![0]).toMatch(note);
    expect(nextMove(runAfter(inputs, EXPAND, 2), inputs).why).toMatch(note);
    const stored = { ...plan, followUp: undefined, notes: plan.followUp };
    const done = {
      ...runAfter(inputs, EXPAND, 2),
      plan: stored,
      state: 'done',
    };
    expect(caveatsOfRun(done).join(' ')).toMatch(note);
    claim.labels = {};
    expect(planRepair(inputs, EXPAND)!.followUp![0]).toContain(
      'in its manifest',
    );
  });

  it('patches only the smaller PVCs, even on a broken app under GitOps', () => {
    const inputs = web();
    inputs.claims[0].actualBytes = 4 * GI;
    inputs.pods[1].conditions = [];
    inputs.statefulSet.annotations = { 'argocd.argoproj.io/instance': 'shop' };
    const plan = planRepair(inputs, { ...EXPAND, size: ' 2 gib' })!;
    expect(plan.steps[0]).toMatchObject({
      action: { claims: [{ claim: 'www-web-1' }], size: '2Gi' },
      commands: [
        `kubectl -n common-fixtures patch pvc www-web-1 --type=merge -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'`,
      ],
    });
    expect(plan.why).toMatch(/the sync would fail/);
    expect(plan.loss).toBeUndefined();
  });

  it.each<[string, (inputs: AppInputs) => void, object, RegExp]>([
    [
      'shrinking',
      () => {},
      { size: '512Mi' },
      /at least 1Gi.*cannot be shrunk/,
    ],
    ['an ambiguous size', () => {}, { size: '2GB' }, /Did you mean `2Gi`/],
    ['a wrong template', () => {}, { template: 'logs' }, /It has www/],
    [
      'a StorageClass without expansion',
      it =>
        it.storageClasses.forEach(each => (each.allowVolumeExpansion = false)),
      {},
      /does not allow expansion/,
    ],
    [
      'a choice between templates',
      it =>
        it.statefulSet.claimTemplates.push({ name: 'logs', accessModes: [] }),
      {},
      /several PVC templates/,
    ],
    [
      'a size that has already failed',
      it =>
        Object.assign(it.claims[0], {
          requestedBytes: 2 * GI,
          resize: INFEASIBLE,
        }),
      {},
      /at most 20Gi.*smaller size/,
    ],
  ])('refuses %s', (_, change, more, sentence) => {
    const inputs = web();
    change(inputs);
    expect(refusalOf(inputs, { ...EXPAND, ...more }).sentence).toMatch(
      sentence,
    );
  });

  it('lowers an infeasible request, and outwaits the old failure', () => {
    const inputs = web();
    Object.assign(inputs.claims[0], {
      requestedBytes: 30 * GI,
      resize: INFEASIBLE,
    });
    const run = runAfter(inputs, EXPAND, 1);
    expect(moveAfter(run, inputs, 10).move).toBe('wait');
    expect(moveAfter(run, inputs, 90)).toMatchObject({
      state: 'needs-person',
      why: expect.stringMatching(/at most 20Gi.*with a smaller size\.$/),
    });
    for (const claim of inputs.claims) claim.actualBytes = 2 * GI;
    expect(moveAfter(run, inputs, 90).move).toBe('pass');
  });

  it('asks for a restart only once an online expansion is overdue', () => {
    const inputs = web();
    const run = runAfter(inputs, EXPAND, 1);
    const conditions = [{ type: 'FileSystemResizePending', since: inputs.now }];
    for (const claim of inputs.claims) claim.resize = { conditions };
    expect(moveAfter(run, inputs, 90).move).toBe('wait');
    expect(moveAfter(run, inputs, 130)).toMatchObject({
      state: 'needs-person',
      why: expect.stringMatching(/Restart web-0 and web-1/),
    });
  });
});

describe('rescue-claim', () => {
  const RESCUE = { repair: 'rescue-claim', claim: 'www-web-1' } as const;

  function terminating() {
    const inputs = web();
    const claim = inputs.claims.find(({ name }) => name === RESCUE.claim)!;
    claim.deletionTimestamp = inputs.now;
    const volume = inputs.persistentVolumes.find(
      it => it.name === claim.volumeName,
    )!;
    return { inputs, claim, volume };
  }

  it('reserves the volume before the pod goes, and restores its policy afterwards', () => {
    const plan = planRepair(terminating().inputs, RESCUE)!;
    expect(typesOf(plan)).toEqual([
      'reserve-volume',
      'delete-pods',
      'await',
      'restore-reclaim',
      'reschedule-pod',
      'await',
    ]);
    expect(plan.steps[1].commands[0]).toMatch(
      /= Retain\/Available \] && kubectl .* delete pod web-1$/,
    );
    expect(plan.loss).toBeUndefined();
  });

  it('continues although the reservation makes the old PVC Lost', () => {
    const { inputs, claim, volume } = terminating();
    const run = runAfter(inputs, RESCUE, 1);
    claim.phase = 'Lost';
    Object.assign(volume, { phase: 'Available', reclaimPolicy: 'Retain' });
    delete volume.claim!.uid;
    expect(moveAfter(run, inputs, 5)).toEqual({ move: 'do', step: 1 });
  });

  it('never restores the policy if the new PVC got another volume', () => {
    const { inputs, claim, volume } = terminating();
    const run = runAfter(inputs, RESCUE, 2);
    inputs.pods[1].uid = 'new';
    Object.assign(claim, {
      uid: 'new',
      volumeName: 'empty',
      deletionTimestamp: undefined,
    });
    expect(moveAfter(run, inputs, 5)).toMatchObject({
      state: 'needs-person',
      why: expect.stringContaining(
        `The data is on PersistentVolume ${volume.name}`,
      ),
    });
  });

  it('keeps the pod if the next PVC would not fit the volume', () => {
    const { inputs } = terminating();
    inputs.statefulSet.claimTemplates[0].requestedBytes = 100 * GI;
    expect(refusalOf(inputs, RESCUE)).toMatchObject({
      sentence: expect.stringMatching(/would get an empty volume/),
      command: expect.stringMatching(/patch pv .*Retain/),
    });
  });

  it('refuses a PVC that is not being deleted', () => {
    expect(refusalOf(web(), RESCUE).sentence).toMatch(/not being deleted/);
  });
});

describe('delete-claim', () => {
  const DELETE = { repair: 'delete-claim', claim: 'www-web-1' } as const;

  function scaledDown(): AppInputs {
    const inputs = web();
    inputs.statefulSet.replicas = 1;
    inputs.pods.pop();
    return inputs;
  }

  it('deletes a leftover by its UID, and states the loss', () => {
    const inputs = scaledDown();
    const plan = planRepair(inputs, DELETE)!;
    expect(plan.steps.map(({ action }) => action)).toEqual([
      {
        type: 'delete-claim',
        claim: 'www-web-1',
        claimUid: inputs.claims[1].uid,
      },
    ]);
    expect(plan.loss?.sentence).toMatch(/deleted permanently.*last copy/);
  });

  it.each<[string, (inputs: AppInputs) => void, RegExp]>([
    [
      "another workload's pod mounts",
      it => (it.claimUsers = [{ pod: 'export-x7', claim: 'www-web-1' }]),
      /in use by pod export-x7/,
    ],
    [
      'a pod may mount',
      it => (it.claimUsers = { unknown: 'Timed out.' }),
      /unknown which pods/,
    ],
    [
      'belongs to a replica without a pod',
      it => (it.statefulSet.replicas = 2),
      /not a leftover/,
    ],
    [
      'has the labels of another StatefulSet',
      it => (it.claims[1].labels = { app: 'other' }),
      /another StatefulSet/,
    ],
  ])('refuses a PVC that %s', (_, change, sentence) => {
    const inputs = scaledDown();
    change(inputs);
    expect(refusalOf(inputs, DELETE).sentence).toMatch(sentence);
  });
});
