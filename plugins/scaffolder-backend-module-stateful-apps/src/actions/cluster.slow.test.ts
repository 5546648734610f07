import { createMockDirectory } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { PracticeCluster, startPracticeCluster } from 'practice-cluster';
import { parse } from 'yaml';
import { ActionHarness } from '../__testUtils__/ActionHarness';
import { startRealApps } from '../__testUtils__/startRealApps';
import { systemClock } from '../lib/wait';
import { consulHealthExamples } from './consulHealth';
import { createConsulExamples } from './createConsul';
import { createNginxExamples } from './createNginx';
import { deleteAppExamples } from './deleteApp';
import { waitReadyExamples } from './waitReady';

// Real HTTP all the way to the practice cluster, which runs in this process.
jest.setTimeout(180_000);

describe('the actions on the practice cluster', () => {
  const workspace = createMockDirectory();
  let cluster: PracticeCluster;
  let backend: { apps: StatefulAppsService; stop: () => Promise<void> };
  let rig: ActionHarness;

  beforeAll(async () => {
    cluster = await startPracticeCluster({ speed: 20 });
    backend = await startRealApps(cluster, { useAppSecrets: true });
  });

  afterAll(async () => {
    await backend?.stop();
    await cluster?.close();
  });

  beforeEach(() => {
    rig = new ActionHarness(backend.apps, systemClock);
    rig.catalog = catalogServiceMock({
      entities: [
        {
          apiVersion: 'backstage.io/v1alpha1',
          kind: 'Component',
          metadata: { name: 'web', namespace: 'default' },
        },
      ],
    });
  });

  const names = (resource: string, namespace: string) =>
    cluster.store
      .list(resource, namespace)
      .map(({ metadata }) => metadata.name);

  // The order matters: the delete examples remove apps that earlier examples
  // create.
  it.each(
    [
      ...createNginxExamples,
      ...createConsulExamples,
      ...waitReadyExamples,
      ...consulHealthExamples,
      ...deleteAppExamples,
    ].map(({ description, example }) => [description, example]),
  )('example: %s', async (_, example) => {
    for (const { action, input } of parse(example).steps) {
      await rig.run(action, input, { workspacePath: workspace.path });
      expect(rig.outputs.appId).toBe(
        [input.cluster, input.namespace, input.name].join('/'),
      );
    }
  });

  it('has deleted the requested objects, and kept the rest', () => {
    const sets = names('statefulsets', 'course');
    expect(sets).toEqual(expect.arrayContaining(['greetings', 'sites']));
    expect(sets).not.toEqual(expect.arrayContaining(['pages']));
    expect(sets).not.toEqual(expect.arrayContaining(['registry']));
    expect(names('namespaces', '')).toBeDefined();
    expect(names('statefulsets', 'lab')).toEqual(['solo']);
    expect(names('persistentvolumeclaims', 'course')).toEqual(
      expect.arrayContaining(['html-pages-0']),
    );
  });

  it('creates two replicas in order, each with its page, and is idempotent', async () => {
    const input = {
      cluster: 'practice',
      namespace: 'course',
      name: 'twins',
      html: { source: 'inline', pages: { '0': '<p>A</p>', '1': '<p>B</p>' } },
      volume: { type: 'emptyDir' },
    };
    await rig.run('stateful-apps:nginx:create', input);
    const { html, volume, ...ref } = input;
    await rig.run('stateful-apps:wait-ready', ref);
    const ready = rig.lines.filter(line =>
      /twins-\d {2}(sch|ready)/.test(line),
    );
    expect(ready.map(line => line.trim())).toEqual([
      'twins-0  scheduled',
      'twins-0  ready',
      'twins-1  scheduled',
      'twins-1  ready',
    ]);
    rig.checkpoints.clear();
    await rig.run('stateful-apps:nginx:create', input);
    expect(rig.outputs.changes).toBe(0);
  });

  it('does not adopt a foreign object, and names it', async () => {
    await expect(
      rig.run('stateful-apps:consul:create', {
        cluster: 'practice',
        namespace: 'course',
        name: 'consul',
      }),
    ).rejects.toThrow(/preflight refused .* Nothing was written.*consul/s);
    expect(rig.outputs).toEqual({});
  });

  it('refuses a namespace that is not named in the configuration', async () => {
    await expect(
      rig.run('stateful-apps:nginx:create', {
        cluster: 'practice',
        namespace: 'kube-system',
        name: 'pages',
      }),
    ).rejects.toThrow('kube-system');
    expect(names('statefulsets', 'kube-system')).toEqual([]);
  });
});
