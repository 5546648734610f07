import { loadFixture } from '@stateful-apps/engine/testUtils';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { ActionHarness } from '../__testUtils__/ActionHarness';
import { findExamples, ROOT } from '../__testUtils__/findExamples';
import { fixtureView } from '../__testUtils__/fixtureView';

// This builder has no types, so the package does not export it.
const { chartApp } = jest.requireActual(
  `${ROOT}/plugins/stateful-apps-engine/src/__testUtils__/chartApp`,
);

const OPERATION = 'stateful-apps:operation';
const app = {
  cluster: 'practice',
  namespace: 'course',
  name: 'web',
  reason: 'A test',
};
const NO_PROBE = { readinessProbe: undefined };
const HELM = { annotations: { 'meta.helm.sh/release-name': 'db' } };
const postgres = path =>
  chartApp({ image: 'postgres:16', claims: { data: path } });

function harness(inputs) {
  const rig = new ActionHarness();
  rig.apps.views = [fixtureView('web-two-identities')];
  rig.apps.repairs.inputs = [inputs];
  return rig;
}

const ORDINARY = [
  ['PostgreSQL', () => postgres('/var/lib/postgresql/data')],
  ['a Helm release', () => chartApp({ replicas: 3, metadata: HELM })],
  [
    'pods without a probe',
    () => chartApp({ replicas: 3, container: NO_PROBE }),
  ],
  [
    'scratch space',
    () => chartApp({ replicas: 3, emptyDirs: { tmp: '/tmp' } }),
  ],
  ['nginx', () => loadFixture('web-two-identities')],
];

describe('the recipe that restarts an app', () => {
  const { action, input } = findExamples()
    .find(it => it.title.endsWith('Snapshot, then restart'))
    .spec.steps.at(-1);
  const { operation, acceptsRisks } = input;
  const restart = rig => rig.run(action, { ...app, operation, acceptsRisks });

  it.each(ORDINARY)('runs for %s, and accepts no loss', async (_, create) => {
    const rig = harness(create());
    await restart(rig);
    expect(rig.apps.repairs.runs).toMatchObject([{ state: 'done' }]);
    expect(rig.apps.repairs.approvals[0]).not.toHaveProperty('acceptsLoss');
  });
});

it.each(ORDINARY)(
  'expands the volumes of %s as the shipped template does',
  async (_, create) => {
    const template = readFileSync(
      `${ROOT}/templates/expand-volumes/template.yaml`,
      'utf8',
    );
    const [{ action, input }] = parse(template).spec.steps;
    const inputs = create();
    for (const each of inputs.storageClasses) each.allowVolumeExpansion = true;
    for (const each of inputs.persistentVolumes) each.source = 'csi';
    const rig = harness(inputs);
    const { operation, acceptsRisks } = input;
    await rig.run(action, { ...app, operation, acceptsRisks, size: '20Gi' });
    expect(rig.apps.repairs.runs).toMatchObject([{ state: 'done' }]);
  },
);

it.each([
  [OPERATION, { operation: 'restart' }],
  [OPERATION, { operation: 'restart', acceptsRisks: ['ContainerDataLost'] }],
  [OPERATION, { operation: 'restart', overwritePages: true }],
  ['stateful-apps:pod:restart', { ordinal: 0 }],
])(
  '%s with %j keeps a database that is in its container',
  async (action, input) => {
    const rig = harness(postgres('/var/lib/postgresql'));
    await expect(rig.run(action, { ...app, ...input })).rejects.toThrow(
      /ContainerDataLost.*A template cannot accept.*approve the plan: http/,
    );
    expect(rig.apps.repairs.approvals).toEqual([]);
  },
);

it('restarts a pod into a changed template only if that risk is named', async () => {
  const inputs = chartApp({
    replicas: 2,
    spec: { updateStrategy: { type: 'OnDelete' } },
  });
  inputs.statefulSet.status.updateRevision = 'db-b';
  const rig = harness(inputs);
  const restart = more =>
    rig.run('stateful-apps:pod:restart', { ...app, ordinal: 0, ...more });
  await expect(restart()).rejects.toThrow(
    'List PendingRevision in acceptsRisks',
  );
  await restart({ acceptsRisks: ['PendingRevision'] });
  expect(rig.apps.repairs.runs).toMatchObject([{ state: 'done' }]);
});

describe('an update that overwrites pages', () => {
  const html = { source: 'inline', pages: { 0: 'New' } };
  const update = { ...app, operation: 'update', settings: { html } };

  function changing(replicas) {
    const inputs = loadFixture('web-two-identities');
    const current = {
      kind: 'nginx',
      image: 'nginx',
      replicas: 2,
      html: { source: 'generated' },
    };
    const wanted = { ...current, replicas, html };
    const changes = [
      { object: { kind: 'ConfigMap', name: 'web-html' }, diff: [] },
    ];
    inputs.statefulSet.claimRetention.whenScaled = 'Delete';
    inputs.change = {
      current,
      update: { wanted, replacesPods: true, changes },
    };
    return harness(inputs);
  }

  it('requires overwritePages', async () => {
    const rig = changing(2);
    await expect(rig.run(OPERATION, update)).rejects.toThrow(
      /web-0 are overwritten.*Set overwritePages/,
    );
    await rig.run(OPERATION, { ...update, overwritePages: true });
    expect(rig.apps.repairs.approvals).toMatchObject([{ acceptsLoss: true }]);
  });

  it('is refused if it also deletes a PVC', async () => {
    const rig = changing(1);
    await expect(
      rig.run(OPERATION, { ...update, overwritePages: true }),
    ).rejects.toThrow('PVC www-web-1 is deleted');
    expect(rig.apps.repairs.approvals).toEqual([]);
  });
});
