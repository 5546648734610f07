import { JsonObject } from '@backstage/types';
import { loadFixture, withSnapshots } from '@stateful-apps/engine/testUtils';
import { readFileSync } from 'fs';
import { resolve } from 'path';
import { parse } from 'yaml';
import { ActionHarness } from '../__testUtils__/ActionHarness';
import { fixtureView } from '../__testUtils__/fixtureView';
import { renderTemplateValues } from '../__testUtils__/renderTemplateValues';
import { operationExamples } from './operation';

const ACTION = 'stateful-apps:operation';
const app = { cluster: 'practice', namespace: 'course', name: 'web' };
const reason = 'The volumes are full';

function harness() {
  const rig = new ActionHarness();
  const inputs = loadFixture('web-two-identities');
  for (const each of inputs.storageClasses) each.allowVolumeExpansion = true;
  for (const each of inputs.persistentVolumes) each.source = 'csi';
  rig.apps.views = [fixtureView('web-two-identities')];
  rig.apps.repairs.inputs = [inputs];
  return { rig, inputs };
}

describe('stateful-apps:operation', () => {
  it('runs the template "Expand volumes"', async () => {
    const { rig } = harness();
    const file = resolve(
      __dirname,
      '../../../../templates/expand-volumes/template.yaml',
    );
    const [{ action, input }] = parse(readFileSync(file, 'utf8')).spec.steps;
    const parameters = { app, size: '2 GiB', template: '', reason };
    const filled = renderTemplateValues(input, path =>
      path.split('.').reduce<any>((value, key) => value[key], { parameters }),
    );
    await rig.run(action, filled as JsonObject);
    expect(rig.apps.repairs.approvals.map(it => it.request)).toEqual([
      { repair: 'expand-volumes', size: '2Gi' },
    ]);
    expect(rig.outputs.report).toContain('Expand volumes to 2Gi');
  });

  it.each(operationExamples)(
    'runs the example "$description"',
    async ({ example }) => {
      const { rig } = harness();
      const [{ action, input }] = parse(example).steps;
      await rig.run(action, input);
      expect(rig.apps.repairs.runs).toMatchObject([{ state: 'done' }]);
    },
  );

  it.each([
    ['snapshot-volumes', { snapshotName: 'new' }, { name: 'new' }],
    [
      'copy-snapshot',
      { snapshot: 'first', ordinal: 1 },
      { snapshot: 'first', ordinal: 1 },
    ],
    ['delete-snapshot', { snapshot: 'first' }, { snapshot: 'first' }],
    [
      'restore-volumes',
      { snapshot: 'first', ordinal: 0, acceptsRisks: ['RestoredFilesChanged'] },
      { snapshot: 'first', ordinal: 0 },
    ],
  ])('runs %s', async (operation, input, parameters) => {
    const { rig, inputs } = harness();
    withSnapshots(inputs);
    await rig.run(ACTION, { ...app, reason, operation, ...input });
    expect(rig.apps.repairs.approvals.map(it => it.request)).toEqual([
      { repair: operation, ...parameters },
    ]);
  });

  describe('with risks', () => {
    const scale = { ...app, reason, operation: 'scale', replicas: 1 };

    it('requires each by name', async () => {
      const { rig, inputs } = harness();
      inputs.statefulSet.fieldManagers = { replicas: 'kubectl' };
      for (const none of [{}, { acceptsRisks: [] }]) {
        await expect(rig.run(ACTION, { ...scale, ...none })).rejects.toThrow(
          /List FieldManaged in acceptsRisks/,
        );
      }
      await expect(
        rig.run(ACTION, { ...scale, acceptsRisks: ['FieldManage'] }),
      ).rejects.toThrow(/Did you mean "FieldManaged"/);
      await rig.run(ACTION, { ...scale, acceptsRisks: [' fieldmanaged'] });
      expect(rig.apps.repairs.approvals).toMatchObject([
        { acceptsRisks: ['FieldManaged'] },
      ]);
    });

    it.each([
      [{ peers: 2 }, {}],
      [{ peers: 2 }, { acceptsRisks: ['MajorityRemoved', 'ShardRemoved'] }],
      [{}, {}],
    ])(
      'never removes what may be the majority of %j, with %j',
      async (workload, input) => {
        const { rig, inputs } = harness();
        Object.assign(inputs.statefulSet, {
          app: { kind: 'other', settings: [] },
          workload,
        });
        await expect(rig.run(ACTION, { ...scale, ...input })).rejects.toThrow(
          /A template cannot accept/,
        );
        expect(rig.apps.repairs.runs).toEqual([]);
      },
    );
  });

  it('leaves a plan that deletes data to an operator', async () => {
    const { rig, inputs } = harness();
    inputs.statefulSet.replicas = 1;
    inputs.pods.pop();
    await expect(
      rig.run(ACTION, {
        ...app,
        reason,
        operation: 'delete-claim',
        claim: 'www-web-1',
      }),
    ).rejects.toThrow(
      /cannot accept data loss.*repair=delete-claim&claim=www-web-1/,
    );
    expect(rig.apps.repairs.runs).toEqual([]);
  });

  it.each<[JsonObject, RegExp]>([
    [{ operation: 'expand-volume' }, /Did you mean "expand-volumes"/],
    [{ operation: 'quorum' }, /operation: must be one of/],
    [{ operation: 'restart-pod' }, /ordinal: is required for restart-pod/],
    [
      { operation: 'restart', ordinal: 0 },
      /ordinal: does not apply to restart/,
    ],
  ])('refuses %j', async (input, message) => {
    const { rig } = harness();
    await expect(rig.run(ACTION, { ...app, reason, ...input })).rejects.toThrow(
      message,
    );
    expect(rig.apps.calls).toEqual([]);
  });
});
