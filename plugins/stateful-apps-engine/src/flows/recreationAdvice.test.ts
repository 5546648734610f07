import { loadFixture } from '../__fixtures__';
import { readRecording } from '../__testUtils__/readRecording';
import { underSource } from '../__testUtils__/underSource';
import { withSnapshots } from '../operations/__testUtils__/withSnapshots';
import { planRepair } from '../operations/plan/planRepair';
import { advise } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';
import { orderedStartWarning } from '../status/checks/identity/orderedStart';

const item = reason => inputs =>
  advise(inputs).items.find(it => it.reason === reason);
const status = inputs => assessApp(inputs, 0).verdict.next;
const plan = request => inputs => planRepair(inputs, request).guards[0];

function expanded() {
  const inputs = withSnapshots(loadFixture('web-two-identities'));
  for (const it of inputs.claims)
    Object.assign(it, { requestedBytes: 2 ** 34, actualBytes: 2 ** 34 });
  return inputs;
}

function ordered() {
  const inputs = readRecording('unpublished-names');
  inputs.statefulSet.podManagementPolicy = 'OrderedReady';
  return inputs;
}

describe.each([
  ['a larger PVC', item('VolumeSizeDrift'), expanded()],
  ['no PVC', item('NoPersistence'), loadFixture('consul-no-volume')],
  ['an ordered start', item('ReadinessBlocksStart'), ordered()],
  ['a shared PVC', item('SharedVolume'), readRecording('shared-claim')],
  ['a pod that cannot share', status, readRecording('shared-claim')],
  ['no StorageClass', status, loadFixture('pending-no-storage')],
  ['a blocked pod', status, readRecording('failed-update')],
  [
    'a blocked move',
    plan({ repair: 'add-storage', size: '1Gi' }),
    readRecording('failed-update'),
  ],
])('the advice on %s', (_, read, inputs) => {
  const under = source => JSON.stringify(read(underSource(source, inputs)));

  it('leaves the StatefulSet to an operator', () => {
    expect(under('operator')).toContain('own procedure');
    expect(under('operator')).not.toMatch(
      /orphan|"patch"|"commands"|grow-a-disk|Move Consul/,
    );
  });

  it('keeps Argo CD from pruning', () => {
    expect(under('argoByLabel')).toContain('prune nothing');
  });
});

it('calls an expansion complete, and protects labelled PVCs before any other command', () => {
  const { remedy, commands } = item('VolumeSizeDrift')(
    underSource('label', expanded()),
  );
  expect(remedy).toMatch(
    /^The volumes have grown, and only later PVCs.*optional.*No pod restarts/,
  );
  expect(commands[0]).toContain('Prune=false');
});

it.each(['operator', 'flux', 'argoByLabel'])(
  'puts a new object beside the manifests of %s',
  source => {
    const inputs = underSource(source, loadFixture('consul-no-volume'));
    inputs.disruptionBudgets = [];
    expect(item('NoDisruptionBudget')(inputs).where).toMatch(
      /^A new object, PodDisruptionBudget .* other manifests\.$/,
    );
  },
);

it('names only the new object if the app has no source', () => {
  const inputs = { ...loadFixture('consul-no-volume'), disruptionBudgets: [] };
  expect(item('NoDisruptionBudget')(inputs).where).toMatch(/^A new [^.]+\.$/);
});

it("keeps an operator's other patches", () => {
  const inputs = underSource(
    'operator',
    loadFixture('consul-persistent-healthy'),
  );
  inputs.statefulSet.claimRetention.whenDeleted = 'Delete';
  inputs.statefulSet.app = readRecording('shared-claim').statefulSet.app;
  Object.assign(inputs.service, {
    headless: false,
    ports: [],
    selector: { app: 'consul' },
  });
  for (const reason of ['RetentionDeletesData', 'ServiceNotHeadless'])
    expect(item(reason)(inputs)).toMatchObject({
      where: expect.stringMatching(/^In Prometheus/),
      patch: {},
    });
});

it("asks an operator's resource for no backup", () => {
  const inputs = underSource('operator', expanded());
  inputs.snapshots.items = [];
  expect(item('NoBackup')(inputs).where).toMatch(/^On the StatefulSet/);
});

it('promises no command for an ordered start under an operator', () => {
  const warning = source =>
    orderedStartWarning(underSource(source, ordered()).statefulSet);
  expect(warning('operator')).toContain('own procedure');
  expect(warning('flux')).toContain('run the commands');
});

it('needs no new StatefulSet for a lost PVC', () => {
  const inputs = underSource('operator', loadFixture('pending-no-storage'));
  for (const it of inputs.claims) it.phase = 'Lost';
  expect(status(inputs).sentence).toMatch(/^Delete the PVC.* data\.$/);
});

it("compares an expansion only with its own PVCs' template", () => {
  const inputs = expanded();
  for (const it of inputs.storageClasses) it.allowVolumeExpansion = true;
  for (const it of inputs.persistentVolumes) it.source = 'csi';
  inputs.claims.push({ ...inputs.claims[0], name: 'home' });
  inputs.statefulSet.templateVolumes.push({
    name: 'home',
    source: 'persistentVolumeClaim',
    claimName: 'home',
  });
  const { why } = planRepair(inputs, {
    repair: 'expand-volumes',
    size: '20Gi',
    template: 'home',
  });
  expect(why).not.toContain('template');
});

it('does not send a new size to the resource of an operator', () => {
  const { where } = item('VolumeSizeDrift')(
    underSource('operator', expanded()),
  );
  expect(where).toBe("In the operator's own procedure.");
});
