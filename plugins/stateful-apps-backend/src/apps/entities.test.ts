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

// A backend starts in seconds on a machine that has other work.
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

  it('names the entity that claims an app by its own annotation alone, and that the StatefulSet does not', async () => {
    expect(await entitiesOf('claimed')).toEqual({
      listed: [CLAIMING],
      shown: [CLAIMING],
      pointedAt: [],
    });
  });

  it('leaves out an entity that the catalog does not have', async () => {
    expect(await entitiesOf('lost')).toEqual({
      listed: undefined,
      shown: undefined,
      pointedAt: ['component:default/missing'],
    });
  });

  it('says of a cluster that there is none, beside the app that it found', async () => {
    const { body } = await request(plugin.url).get(
      '/apps?entityRef=component:default/misspelt',
    );
    expect(body.items).toMatchObject([{ id: 'one/course/other' }]);
    expect(body.problems).toEqual([
      expect.stringContaining('There is no cluster "noe"'),
    ]);
  });

  it('says of Pods without a controller that they are no app', async () => {
    const { body } = await request(plugin.url).get(
      '/apps?entityRef=component:default/pods',
    );
    expectDescribed('/apps', 200, body);
    expect(body.items).toEqual([]);
    expect(body.problems).toEqual([
      expect.stringMatching(
        /only Pods that nothing controls: one\/course\/bare-0\. They have no identity/,
      ),
    ]);
  });
});
