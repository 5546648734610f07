import { mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { EntityProviderMutation } from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  DescribedEntitiesView,
  DescribedEntity,
} from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsService } from '@stateful-apps/backstage-plugin-node';
import { StatefulAppsEntityProvider } from './StatefulAppsEntityProvider';

function described(name: string, more: Partial<DescribedEntity> = {}) {
  return {
    ref: { cluster: 'one', namespace: 'course', name },
    entityRef: `component:default/${name}`,
    description: { owner: 'group:default/guests', title: 'Title' },
    ...more,
  };
}

/**
 * A component that the catalog already has from the StatefulSet of the same
 * name.
 */
function known(name: string): Entity {
  const origin = `stateful-apps:one/course/${name}`;
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      namespace: 'default',
      name,
      annotations: {
        'backstage.io/managed-by-origin-location': origin,
        'stateful-apps.io/statefulset': `one/course/${name}`,
      },
    },
    spec: { type: 'service', owner: 'group:default/guests' },
  };
}

describe('StatefulAppsEntityProvider', () => {
  const logger = mockServices.logger.mock();
  let answer: DescribedEntitiesView | Error;
  let tick: () => Promise<void>;
  let mutations: EntityProviderMutation[];

  beforeEach(async () => {
    logger.warn.mockReset();
    mutations = [];
    const apps: Pick<StatefulAppsService, 'listEntities'> = {
      async listEntities() {
        if (answer instanceof Error) throw answer;
        return answer;
      },
    };
    const provider = new StatefulAppsEntityProvider({
      apps: apps as StatefulAppsService,
      auth: mockServices.auth(),
      catalog: catalogServiceMock({ entities: [known('shop')] }),
      logger,
      runner: {
        async run({ fn }) {
          tick = async () => fn(new AbortController().signal);
        },
      },
    });
    await provider.connect({
      applyMutation: async mutation => void mutations.push(mutation),
      refresh: async () => {},
    });
  });

  it("provides a component with its app's annotations", async () => {
    answer = { items: [described('pages')], complete: true, clusters: [] };
    await tick();
    expect(mutations).toMatchObject([
      {
        type: 'full',
        entities: [
          {
            entity: {
              kind: 'Component',
              metadata: {
                name: 'pages',
                namespace: 'default',
                title: 'Title',
                annotations: {
                  'stateful-apps.io/statefulset': 'one/course/pages',
                  'backstage.io/kubernetes-cluster': 'one',
                  'backstage.io/kubernetes-namespace': 'course',
                  'backstage.io/kubernetes-label-selector': 'app=pages',
                },
              },
              spec: { owner: 'group:default/guests', type: 'service' },
            },
          },
        ],
      },
    ]);
  });

  it('provides one component for several linked StatefulSets', async () => {
    const entityRef = 'component:default/pages';
    answer = {
      items: [
        described('pages-b', { entityRef }),
        described('pages-a', { entityRef }),
      ],
      complete: true,
      clusters: [],
    };
    await tick();
    const [mutation] = mutations as Array<{ entities: any[] }>;
    expect(mutation.entities).toHaveLength(1);
    expect(
      mutation.entities[0].entity.metadata.annotations[
        'stateful-apps.io/statefulset'
      ],
    ).toBe('one/course/pages-a,one/course/pages-b');
  });

  it('ignores a newer StatefulSet that names another owner', async () => {
    const entityRef = 'component:default/pages';
    const mallory = { owner: 'user:default/mallory' };
    answer = {
      items: [
        described('a-new-one', {
          entityRef,
          description: mallory,
          createdAt: '2026-11-22T12:00:00Z',
        }),
        described('pages', { entityRef, createdAt: '2026-11-22T10:00:00Z' }),
      ],
      complete: true,
      clusters: [],
    };
    await tick();
    const [mutation] = mutations as Array<{ entities: any[] }>;
    const [{ entity }] = mutation.entities;
    expect(mutation.entities).toHaveLength(1);
    expect(entity.spec.owner).toBe('group:default/guests');
    expect(entity.metadata.annotations['stateful-apps.io/statefulset']).toBe(
      'one/course/pages',
    );
  });

  it('removes no component while the list is incomplete', async () => {
    answer = { items: [described('pages')], complete: false, clusters: [] };
    await tick();
    expect(mutations).toMatchObject([
      { type: 'delta', added: [{}], removed: [] },
    ]);
  });

  it("keeps a component's origin while the list is incomplete", async () => {
    const other = described('other', { entityRef: 'component:default/shop' });
    const given = async (item: DescribedEntity, complete: boolean) => {
      answer = { items: [item], complete, clusters: [] };
      await tick();
      return mutations.at(-1);
    };
    expect(await given(other, false)).toMatchObject({ added: [] });
    expect(await given(described('shop'), false)).toMatchObject({
      added: [{}],
    });
    expect(await given(other, true)).toMatchObject({ entities: [{}] });
  });

  it('logs a failure once, and keeps running', async () => {
    answer = new Error('The backend is away');
    await tick();
    await tick();
    expect(mutations).toEqual([]);
    expect(logger.warn).toHaveBeenCalledTimes(1);
    expect(logger.warn.mock.calls[0][0]).toContain('The backend is away');
    answer = { items: [], complete: true, clusters: [] };
    await tick();
    expect(mutations).toEqual([{ type: 'full', entities: [] }]);
  });
});
