import {
  buildApp,
  parseNginxInput,
} from '@stateful-apps/backstage-plugin-common';
import { RepairDriver } from '../../__testUtils__/RepairDriver';

jest.setTimeout(300_000);

const create = parseNginxInput({
  cluster: 'practice',
  namespace: 'course',
  name: 'app',
  replicas: 1,
  resources: { requests: { cpu: '10m' } },
});
let stage;
let source;

const live = () => stage.world.store.get('statefulsets', 'course', 'app');
const sync = () => stage.write('kustomize-controller', source);
const pause = () =>
  stage.write('kubectl-annotate', {
    metadata: {
      annotations: {
        'stateful-apps.io/source-paused': `apps@${new Date(stage.now()).toISOString()} by ada`,
      },
    },
  });

beforeEach(async () => {
  stage = await RepairDriver.start('claim', 'app', { create });
  source = buildApp(create).objects.find(it => it.kind === 'StatefulSet');
  source.metadata.labels = {
    ...source.metadata.labels,
    'kustomize.toolkit.fluxcd.io/name': 'apps',
  };
  source.spec.volumeClaimTemplates = live().spec.volumeClaimTemplates;
  await sync();
});

afterEach(() => stage.stop());

it('leaves every field to the source after an update', async () => {
  for (const settings of [{ image: 'nginx:alpine' }, { resources: null }]) {
    const { body } = await stage.api('/repair-plan', {
      repair: 'update',
      settings,
    });
    expect(body.guards).toMatchObject([
      { sentence: expect.stringContaining('Make this change in Flux') },
    ]);
  }
  const { annotations } = live().metadata;
  await pause();
  for (const settings of [
    { resources: { limits: { memory: '1Gi' } } },
    { resources: { limits: { cpu: '2' } } },
  ]) {
    const run = await stage.ended(
      await stage.repair({ repair: 'update', settings }),
    );
    expect(run.why).toMatch(/make the same change.*flux resume/);
  }
  const container = () => live().spec.template.spec.containers[0];
  expect(container()).toMatchObject({
    resources: { limits: { memory: '1Gi' } },
    readinessProbe: {},
  });

  delete source.spec.template.spec.containers[0].readinessProbe;
  await sync();
  expect(container().readinessProbe).toBeUndefined();
  expect(container().resources.limits?.memory).toBeUndefined();
  // Only the plugin had the annotation that names the creator.
  expect(live().metadata.annotations).toMatchObject(annotations);
});

it('deletes PVCs only during a pause, and says to remove the app from the source', async () => {
  const remove = async (deleteClaims, query = '') =>
    (
      await stage.api(`/deletion${query}`, {
        deleteClaims,
        deleteSecrets: false,
      })
    ).body;
  const task = expect.stringContaining('Flux’s source apps, remove the app');
  expect(await remove(false, '?dryRun=true')).toMatchObject({
    outcome: 'done',
    followUp: [task],
  });
  expect(await remove(true)).toMatchObject({
    outcome: 'failed',
    changes: [],
    failure: { next: expect.stringContaining('flux suspend') },
  });
  await pause();
  expect(await remove(true)).toMatchObject({
    outcome: 'done',
    followUp: [task, expect.stringContaining('flux resume')],
  });
});
