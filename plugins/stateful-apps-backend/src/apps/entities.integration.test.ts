import { Entity } from '@backstage/catalog-model';
import request from 'supertest';
import { FakeGateway } from '../__testUtils__/FakeGateway';
import { expectDescribed } from '../__testUtils__/openApi';
import { rawPod, rawStatefulSet } from '../__testUtils__/rawObjects';
import { startPlugin } from '../__testUtils__/startPlugin';

const APP = '/apps/{cluster}/{namespace}/{name}';

function entity(name: string, annotations: Record<string, string>): Entity {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { namespace: 'default', name, annotations },
  };
}

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe('apps and their entities', () => {
  const CLAIMING = 'component:default/claiming';
  const gateway = new FakeGateway();
  let plugin: Awaited<ReturnType<typeof startPlugin>>;

  beforeAll(async () => {
    gateway.put('statefulsets', rawStatefulSet('claimed'));
    gateway.put('statefulsets', rawStatefulSet('other'));
    const missing = { 'stateful-apps.io/entity': 'component.default.missing' };
    gateway.put('statefulsets', rawStatefulSet('lost', { labels: missing }));
    const pod = rawPod('bare', 0);
    delete pod.metadata.ownerReferences;
    gateway.put('pods', pod);
    plugin = await startPlugin({
      gateway,
      entities: [
        entity('claiming', {
          'stateful-apps.io/statefulset': 'course/claimed',
        }),
        entity('misspelt', {
          'stateful-apps.io/statefulset': 'course/other,noe/course/other',
        }),
        entity('pods', {
          'backstage.io/kubernetes-label-selector': 'app=bare',
        }),
      ],
    });
    await plugin.ready('/apps/one/course/claimed');
    await plugin.ready('/apps/one/course/lost');
    await plugin.ready('/apps/one/course/other');
  });

  afterAll(() => plugin.stop());

  async function entitiesOf(name: string) {
    const list = await request(plugin.url).get('/apps');
    const app = await request(plugin.url).get(`/apps/one/course/${name}`);
    expectDescribed('/apps', 200, list.body);
    expectDescribed(APP, 200, app.body);
    const id = `one/course/${name}`;
    const row = list.body.items.find((it: any) => it.id === id);
    const { entityRefs: shown, pointedAt } = app.body;
    return { listed: row.entityRefs, shown, pointedAt };
  }

  it('includes an entity whose annotation names the app, without a link from the StatefulSet', async () => {
    expect(await entitiesOf('claimed')).toEqual({
      listed: [CLAIMING],
      shown: [CLAIMING],
      pointedAt: [],
    });
  });

  it('omits an entity that is not in the catalog', async () => {
    expect(await entitiesOf('lost')).toEqual({
      listed: undefined,
      shown: undefined,
      pointedAt: ['component:default/missing'],
    });
  });

  it('reports an unknown cluster alongside the app that it found', async () => {
    const { body } = await request(plugin.url).get(
      '/apps?entityRef=component:default/misspelt',
    );
    expect(body.items).toMatchObject([{ id: 'one/course/other' }]);
    expect(body.problems).toEqual([
      expect.stringContaining('There is no cluster "noe"'),
    ]);
  });

  it('explains that pods without a controller are not an app', async () => {
    const { body } = await request(plugin.url).get(
      '/apps?entityRef=component:default/pods',
    );
    expectDescribed('/apps', 200, body);
    expect(body.items).toEqual([]);
    expect(body.problems).toEqual([
      expect.stringMatching(
        /only pods without a controller: one\/course\/bare-0\. They have no stable identity/,
      ),
    ]);
  });
});
