import { FixtureName, loadFixture } from '../../../__fixtures__';
import {
  ANNOTATION_UPDATE_STRATEGY,
  AppInputs,
  ClaimFacts,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  NOT_PRUNED,
  RepairPlan,
} from '../../../common';
import { withTemplate } from '../../../forecast/__testUtils__/withTemplate';
import { AppObjects } from '../../../recommendations/__testUtils__/AppObjects';
import { planRepair } from '../../plan/planRepair';

const ADD = { repair: 'add-storage', size: '1Gi' } as const;

function consul(name: FixtureName = 'consul-no-volume'): AppInputs {
  const { storageClasses } = loadFixture('consul-persistent-healthy');
  return { ...loadFixture(name), storageClasses };
}

function stepsOf({ steps }: RepairPlan): string[] {
  return steps.flatMap(({ action }) => {
    if (action?.type === 'delete-pods') return action.pods[0].pod;
    return action?.type === 'await' ? [] : `${action?.type}`;
  });
}

function storageOf(inputs: AppInputs) {
  const { action } = planRepair(inputs, ADD)!.steps[2];
  return action?.type === 'recreate-set' ? action.storage : undefined;
}

/** The StatefulSet has the template, and no pod has its PVC yet. */
function recreated(): AppInputs {
  const inputs = consul();
  Object.assign(inputs.statefulSet, {
    claimTemplates: [{ name: 'data', accessModes: ['ReadWriteOnce'] }],
    templateMounts: [
      { container: 'consul', volume: 'data', mountPath: '/consul/data' },
    ],
    updateStrategy: 'OnDelete',
    annotations: {
      [ANNOTATION_UPDATE_STRATEGY]: '{"rollingUpdate":{"partition":1}}',
    },
  });
  return inputs;
}

describe('add-storage', () => {
  it('backs up, proves the storage, and replaces the lowest ordinal first', () => {
    const plan = planRepair(consul(), ADD)!;
    expect(stepsOf(plan)).toEqual([
      ...['save-snapshot', 'create-claims', 'recreate-set'],
      ...['consul-0', 'consul-1', 'consul-2', 'set-strategy'],
    ]);
    expect(plan.loss).toBeUndefined();
  });

  it.each([[NOT_PRUNED], [undefined]])(
    'protects the PVCs of an applied or a rendered app from pruning: %j',
    annotations => {
      const inputs = consul();
      Object.assign(inputs.statefulSet, {
        labels: { [LABEL_MANAGED_BY]: MANAGED_BY },
        annotations: { ...annotations },
      });
      expect(storageOf(inputs)!.annotations).toEqual(NOT_PRUNED);
    },
  );

  it('says once what happens to writes', () => {
    const inputs = withTemplate(consul(), AppObjects.load('course-2'));
    const { why, guards } = planRepair(inputs, ADD)!;
    const text = [why, ...guards.map(it => it.sentence)].join(' ');
    expect(text.match(/Writes \w+/g)).toEqual(['Writes pause']);
  });

  it('refuses a size without a unit', () => {
    const plan = planRepair(consul(), { ...ADD, size: '10' })!;
    expect(plan.guards).toContainEqual(
      expect.objectContaining({
        outcome: 'fail',
        sentence: expect.stringContaining('without a unit means bytes'),
      }),
    );
  });

  it('prints a dry run that must pass before the StatefulSet is deleted', () => {
    expect(planRepair(consul(), ADD)!.steps[2].commands.at(-1)).toMatch(
      /"ownerReferences":null.* && .*--dry-run=server -f - && kubectl replace --force --cascade=orphan/,
    );
  });

  it('takes a stored backup if backups are scheduled', () => {
    const inputs = { ...consul(), backups: { isScheduled: true } };
    expect(stepsOf(planRepair(inputs, ADD)!)[0]).toBe('take-backup');
  });

  it('mounts a new volume, or replaces an emptyDir', () => {
    expect(storageOf(consul())).toEqual({
      volume: 'data',
      size: '1Gi',
      mount: { container: 'consul', path: '/consul/data' },
    });
    const inputs = consul('consul-healthy');
    expect(storageOf(inputs)).toEqual({
      volume: inputs.statefulSet.templateVolumes[0].name,
      size: '1Gi',
    });
  });

  it('adds an fsGroup only if Consul could not write to the volume', () => {
    const inputs = consul();
    inputs.pods[0].isNonRoot = true;
    expect(storageOf(inputs)?.fsGroup).toBe(1000);
    inputs.pods[0].fsGroup = 2000;
    expect(storageOf(inputs)).not.toHaveProperty('fsGroup');
  });

  it.each<[string, (inputs: AppInputs) => void, RegExp]>([
    [
      'without a default StorageClass',
      it => (it.storageClasses = []),
      /no default StorageClass/,
    ],
    [
      'with a server that is not ready',
      it => (it.pods[2].conditions = []),
      /Not so: consul-2/,
    ],
    [
      'during a GitOps sync',
      it =>
        (it.statefulSet.annotations = {
          'argocd.argoproj.io/instance': 'shop',
        }),
      /Pause it/,
    ],
    [
      'onto the PVC of an earlier app',
      it =>
        (it.storage = {
          claims: [{ name: 'data-consul-1' } as ClaimFacts],
          available: [],
        }),
      /data-consul-1 exists already/,
    ],
    [
      'on too few static volumes',
      it => {
        it.storage = { claims: [], available: [] };
        for (const each of it.storageClasses)
          each.provisioner = 'kubernetes.io/no-provisioner';
      },
      /has 0 available/,
    ],
    [
      'for servers that have PVCs',
      it => Object.assign(it, loadFixture('consul-persistent-healthy')),
      /already keeps its data on PVCs/,
    ],
  ])('is refused %s', (_, change, sentence) => {
    const inputs = consul();
    change(inputs);
    const { guards, steps } = planRepair(inputs, ADD)!;
    expect(steps).toEqual([]);
    expect(guards.find(it => it.outcome !== 'pass')?.sentence).toMatch(
      sentence,
    );
  });

  it('resumes with the pods that lack a PVC, and the saved strategy', () => {
    const inputs = recreated();
    const plan = planRepair(inputs, ADD)!;
    expect(stepsOf(plan).slice(1)).toEqual([
      'consul-0',
      'consul-1',
      'consul-2',
      'set-strategy',
    ]);
    expect(plan.steps.at(-1)?.action).toMatchObject({
      strategy: { type: 'RollingUpdate', rollingUpdate: { partition: 1 } },
    });
  });

  it('deletes no further pod after one was deleted out of order', () => {
    const inputs = recreated();
    inputs.pods.pop();
    const { guards, steps } = planRepair(inputs, ADD)!;
    expect(steps).toEqual([]);
    expect(guards[0].sentence).toMatch(
      /consul-2 is not recreated while consul-0 lacks its PVC/,
    );
  });

  it('leaves no revision to roll back to', () => {
    const inputs = loadFixture('consul-persistent-healthy');
    const [revision] = inputs.controllerRevisions;
    inputs.controllerRevisions.push({
      ...revision,
      name: 'without-pvcs',
      revision: 9,
    });
    inputs.statefulSet.recreatedAt = inputs.now;
    expect(
      planRepair(inputs, { repair: 'roll-back' })!.guards[0].sentence,
    ).toMatch(/from before the move onto PVCs/);
  });
});
