import { loadFixture } from '../../__fixtures__';
import { annotatedBy } from '../../__testUtils__/annotatedBy';
import { underSource } from '../../__testUtils__/underSource';
import { NOT_PRUNED, unacceptedRisks } from '../../common';
import { advise } from '../../recommendations/advise';
import { createContext } from '../../status/createContext';
import { approvedRun } from '../__testUtils__';
import { quorumLostInputs } from '../__testUtils__/quorumLostInputs';
import { withSnapshots } from '../__testUtils__/withSnapshots';
import { planRepair } from '../plan/planRepair';
import { nextMove } from '../run/nextMove';
import { judgeSource } from './judgeSource';

const FLUX = {
  labels: {
    'kustomize.toolkit.fluxcd.io/name': 'apps',
    'kustomize.toolkit.fluxcd.io/namespace': 'flux',
  },
};
const RELEASE = { labels: { 'helm.toolkit.fluxcd.io/name': 'apps' } };
const ARGO = { annotations: { 'argocd.argoproj.io/instance': 'apps' } };
const HELM = { annotations: { 'meta.helm.sh/release-name': 'apps' } };
const SCALE = { repair: 'scale', replicas: 1 };
const EXPAND = { repair: 'expand-volumes', size: '2Gi' };
const RESTORE = { repair: 'restore-volumes', snapshot: 'first' };

function web() {
  const inputs = withSnapshots(loadFixture('web-two-identities'));
  for (const it of inputs.storageClasses) it.allowVolumeExpansion = true;
  for (const it of inputs.persistentVolumes) it.source = 'csi';
  return inputs;
}

function under({ labels, annotations }, inputs = web()) {
  const set = inputs.statefulSet;
  set.labels = { ...set.labels, ...labels };
  set.annotations = { ...set.annotations, ...annotations };
  return inputs;
}

function withClaimIn(marks) {
  const inputs = under(marks);
  const [claim] = inputs.claims;
  claim.labels = { ...claim.labels, ...marks.labels };
  claim.ownerAnnotations = marks.annotations;
  return inputs;
}

const pauseCommand = (inputs, request) =>
  planRepair(inputs, request).guards.find(it => it.guard === 'NobodyElseActs')
    .command;

const paused = (inputs, request = SCALE) =>
  under(
    {
      annotations: annotatedBy(
        pauseCommand(inputs, request),
        'ada',
        inputs.now,
      ),
    },
    inputs,
  );

function resultOf(inputs, request, isCancelled = false) {
  const run = approvedRun(planRepair(inputs, request), {
    request,
    isCancelled,
    setUid: inputs.statefulSet.uid,
  });
  if (!isCancelled) run.steps.fill({ outcome: 'done', notes: [] });
  return nextMove(run, inputs).why;
}

describe('a change to a StatefulSet that a source applies', () => {
  it.each([
    [FLUX, '`flux resume kustomization apps -n flux`'],
    [RELEASE, 'source-paused- && flux resume helmrelease apps`'],
    [ARGO, 'sync policy that you noted, and remove the confirmation'],
  ])('requires a pause, and says how to end it: %j', (marks, resume) => {
    expect(planRepair(under(marks), SCALE).refusedBy).toBe('NobodyElseActs');
    const inputs = paused(under(marks));
    const { followUp, risks = [] } = planRepair(inputs, SCALE);
    expect(followUp).toEqual([
      expect.stringContaining('apps, set the replica count to 1.'),
      expect.stringContaining(resume),
    ]);
    expect(unacceptedRisks(risks, [])).toEqual([]);
    expect(resultOf(inputs, SCALE)).toContain(followUp.join(' '));
  });

  it('counts for the plan that completes it', () => {
    const inputs = under(FLUX, loadFixture('consul-persistent-healthy'));
    inputs.statefulSet.annotations['stateful-apps.io/update-strategy'] = '{}';
    const request = { repair: 'add-storage', size: '1Gi' };
    expect(planRepair(inputs, request).refusedBy).toBe('NobodyElseActs');
    expect(resultOf(paused(inputs, request), request)).toMatch(
      /copy the PVC template.*flux resume/,
    );
    expect(resultOf(inputs, request, true)).not.toContain('flux resume');
  });

  it.each([[HELM], [{}]])('asks once for the PVC template under %j', marks => {
    const inputs = under(marks, loadFixture('consul-excluded-returned'));
    const result = resultOf(inputs, { repair: 'add-storage', size: '1Gi' });
    expect(result.match(/PVC template|volumeClaimTemplates/g)).toHaveLength(1);
  });

  it('repeats the task for Helm, which has no sync', () => {
    expect(resultOf(under(HELM), SCALE)).toMatch(
      /In Helm’s release apps, set the replica count to 1\.[^`]*$/,
    );
  });

  it('says only to resume if the run changed nothing', () => {
    const why = resultOf(paused(under(FLUX)), SCALE, true);
    expect(why).toContain('flux resume');
    expect(why).not.toContain('replica count');
  });

  it('says to resume after a quorum repair', () => {
    const request = { repair: 'quorum' };
    expect(
      resultOf(paused(under(FLUX, quorumLostInputs()), request), request),
    ).toContain('flux resume');
  });

  it('gives a confirmation its own field manager under Argo CD', () => {
    expect(pauseCommand(under(ARGO), SCALE)).toContain(
      ' --field-manager=kubectl-confirm-pause ',
    );
  });

  it('lets a sync remove the confirmation', () => {
    expect(pauseCommand(under(FLUX), SCALE)).not.toContain('--field-manager');
  });

  it('promises no running pods when the source recreates it', () => {
    const inputs = under(FLUX);
    for (const it of inputs.claims)
      Object.assign(it, { requestedBytes: 2 ** 34, actualBytes: 2 ** 34 });
    const { remedy } = advise(inputs).items.find(
      it => it.reason === 'VolumeSizeDrift',
    );
    expect(remedy).toContain('all pods are replaced');
    expect(remedy).not.toContain('No pod restarts');
  });
});

describe('a plan that leaves the objects of the source alone', () => {
  it.each([
    { repair: 'restart' },
    { repair: 'restart-pod', ordinal: 0 },
    EXPAND,
    RESTORE,
  ])('needs no pause and leaves no task: $repair', request => {
    const plan = planRepair(under(FLUX), request);
    expect(plan.refusedBy).toBeUndefined();
    expect(plan.followUp).toBeUndefined();
    expect(JSON.stringify(plan)).not.toMatch(/ClaimManaged|does not conflict/);
  });

  it('restarts an app on which an upgrade left its partition', () => {
    const inputs = under(FLUX);
    Object.assign(inputs.statefulSet, {
      partition: 2,
      fieldManagers: { strategy: 'plugin' },
    });
    expect(planRepair(inputs, { repair: 'restart' }).steps[0].action.type).toBe(
      'set-strategy',
    );
  });

  it('unblocks a rollout', () => {
    const inputs = under(FLUX);
    Object.assign(inputs.pods[1], {
      revision: 'broken',
      conditions: [],
      containers: inputs.pods[1].containers.map(it => ({
        ...it,
        ready: false,
        state: 'waiting',
        reason: 'ImagePullBackOff',
      })),
    });
    expect(
      planRepair(inputs, { repair: 'free-rollout' }).steps[0].action.type,
    ).toBe('delete-pods');
  });
});

describe('a PVC that a source applies', () => {
  const riskOf = (inputs, request) =>
    planRepair(inputs, request).risks?.find(it => it.code === 'ClaimManaged');

  it.each([FLUX, RELEASE, ARGO])('has a required risk under %j', marks => {
    for (const request of [EXPAND, RESTORE])
      expect(riskOf(withClaimIn(marks), request)).toMatchObject({
        isRequired: true,
        sentence: expect.stringContaining('forced sync can delete the PVC'),
      });
    expect(riskOf(withClaimIn(marks), EXPAND).sentence).toMatch(
      /^[^.]+ PVC www-web-0\. Change the size to 2Gi in that source/,
    );
    expect(resultOf(withClaimIn(marks), RESTORE)).toContain(
      'remove volumeName',
    );
  });

  it('has the risk when it is lost, and returns with its saved labels', () => {
    const swap = {
      pod: 'web-0',
      claim: 'home',
      claimUid: '',
      ...FLUX,
      manifest: {},
    };
    const steps = [{ action: { type: 'swap-volumes', swaps: [swap] } }];
    expect(judgeSource(createContext(web()), steps).risks).toMatchObject([
      { code: 'ClaimManaged', isRequired: true },
    ]);
  });

  it('stops no caller under Helm, which deletes no PVC', () => {
    const risk = riskOf(withClaimIn(HELM), EXPAND);
    expect(unacceptedRisks([risk], [])).toEqual([]);
    expect(risk.sentence).toContain('the next upgrade can fail');
  });

  it('stops no caller if only a label suggests the source', () => {
    const risk = riskOf(underSource('argoByLabel', web()), EXPAND);
    expect(Object.keys(risk)).toEqual(['code', 'sentence']);
  });

  it('has no risk from a write that only shares its name', () => {
    const inputs = withClaimIn(FLUX);
    const [{ name, uid }] = inputs.pods;
    inputs.claims[0].name = name;
    const staging = {
      metadata: { name },
      spec: { resources: { requests: { storage: '1Gi' } } },
    };
    const steps = [
      { action: { type: 'stage-volumes', swaps: [{ staging }] } },
      { action: { type: 'delete-pods', pods: [{ pod: name, podUid: uid }] } },
    ];
    expect(judgeSource(createContext(inputs), steps)).toEqual({
      risks: [],
      followUp: [],
    });
  });

  it('has no risk once the source has requested the size', () => {
    const inputs = withClaimIn(FLUX);
    inputs.claims[0].requestedBytes = 2 ** 31;
    expect(riskOf(inputs, EXPAND)).toBeUndefined();
  });

  it('is not one that has the labels from its template', () => {
    const inputs = withClaimIn(FLUX);
    inputs.statefulSet.claimTemplates[0].labels = FLUX.labels;
    expect(riskOf(inputs, EXPAND)).toBeUndefined();
  });
});

const refusalOf = (inputs, request) =>
  planRepair(inputs, request).guards.find(it => it.outcome !== 'pass');

describe('a pause', () => {
  it.each(['argoByLabel', 'argoByAnnotation'])(
    'leaves the sync policy to the user: %s',
    source => {
      const inputs = underSource(source, web());
      expect(refusalOf(inputs, SCALE).sentence).toMatch(
        /Note its sync policy.*ApplicationSet or a self-healing parent/,
      );
      expect(resultOf(paused(inputs), SCALE)).toMatch(
        /policy that you noted.*source-paused-`\.$/,
      );
    },
  );

  it('ends with a later sync for a plan, but not for a run', () => {
    const inputs = paused(underSource('argoByLabel', web()));
    const run = approvedRun(planRepair(inputs, SCALE), {
      request: SCALE,
      setUid: inputs.statefulSet.uid,
    });
    inputs.statefulSet.fieldManagers = { argoCd: 'synced-after-pause' };
    expect(refusalOf(inputs, SCALE).sentence).toMatch(
      /since the last confirmation.*field manager/,
    );
    expect(nextMove(run, inputs)).toEqual({ move: 'do', step: 0 });
    expect(nextMove({ ...run, isCancelled: true }, inputs).why).toContain(
      'resume the sync',
    );
  });

  it('has an alternative only if the source can make the change', () => {
    const inputs = underSource('operator', web());
    expect(refusalOf(inputs, SCALE).sentence).toContain('Make the change in');
    expect(refusalOf(inputs, RESTORE).sentence).toMatch(
      /revert changes\. Pause the operator.*only this resource/,
    );
    expect(refusalOf(under(FLUX), SCALE).sentence).toMatch(
      /^Flux.*in its source\.$/,
    );
    expect(refusalOf(under(FLUX, quorumLostInputs())).sentence).toMatch(
      /the command\.$/,
    );
  });
});

describe('a plan that recreates the StatefulSet', () => {
  const MOVE = { repair: 'add-storage', size: '1Gi' };
  const consul = source =>
    underSource(source, loadFixture('consul-excluded-returned'));

  it('is left to an operator', () => {
    expect(refusalOf(consul('operator'), MOVE).sentence).toContain(
      'own procedure',
    );
    expect(planRepair(consul('operator'), MOVE).steps).toEqual([]);
  });

  it('says to prune nothing, and quotes the whole PVC template', () => {
    const { notes, followUp } = planRepair(
      paused(consul('argoByLabel'), MOVE),
      MOVE,
    );
    expect(notes.join()).toContain('prune nothing');
    expect(followUp[0]).toContain(
      '(if it exists), add `{"apiVersion":"v1","kind":"PersistentVolumeClaim",',
    );
  });

  it('is refused until the existing PVCs are protected', () => {
    const { steps } = planRepair(consul('label'), MOVE);
    const judge = inputs => judgeSource(createContext(inputs), steps);
    const inputs = paused(underSource('argoByLabel', web()));
    expect(judge(inputs).refusal.command).toContain('annotate pvc www-web-0');
    for (const it of inputs.claims) it.ownerAnnotations = NOT_PRUNED;
    expect(judge(inputs).refusal).toBeUndefined();
    expect(judge(underSource('label', web())).refusal).toBeUndefined();
    expect(judge(web()).notes).toBeUndefined();
  });
});

describe('the PVC template', () => {
  it.each([
    [
      'operator',
      /completes the expansion.*own procedure.*check its conditions/,
    ],
    [
      'argoByLabel',
      /completes the expansion.*optional.*annotate pvc.*#grow-a-disk/,
    ],
    ['label', /gets the old size\.$/],
  ])('need not follow an expansion under %s', (source, why) => {
    expect(planRepair(underSource(source, web()), EXPAND).why).toMatch(why);
  });

  it('is a risk under an operator, which stops no caller', () => {
    const inputs = underSource('operator', web());
    const { risks } = planRepair(inputs, EXPAND);
    expect(risks).toEqual([
      {
        code: 'OperatorBypassed',
        sentence: expect.stringMatching(/there instead.*may reject that size/),
      },
    ]);
    expect(unacceptedRisks(risks, [])).toEqual([]);
    expect(planRepair(web(), EXPAND).risks).toBeUndefined();
    inputs.statefulSet.claimTemplates[0].requestedBytes = 2 ** 40;
    expect(planRepair(inputs, EXPAND).risks).toBeUndefined();
  });

  it('rules out an undo if the source has raised it', () => {
    const inputs = web();
    const notes = () => planRepair(inputs, RESTORE).notes.join();
    expect(notes()).toMatch(/To undo|put it back/);
    expect(notes()).not.toContain('take a snapshot first');
    inputs.statefulSet.claimTemplates[0].requestedBytes = 2 ** 31;
    expect(notes()).not.toMatch(/To undo|put it back/);
    expect(notes()).toMatch(
      /www-web-0, www-web-1 does not fit.*take a snapshot first/,
    );
    expect(planRepair(inputs, EXPAND).why).not.toContain('template');
  });
});
