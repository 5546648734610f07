import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { AppStore } from '../status/AppStore';
import { AppEntities } from './AppEntities';

const CLAIMING = 'component:default/claiming';
const POINTED_AT = 'component:default/pointed-at';

function component(name: string, claims?: string): Entity {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      namespace: 'default',
      name,
      annotations: claims ? { 'stateful-apps.io/statefulset': claims } : {},
    },
  };
}

describe('AppEntities', () => {
  const clock = new ManualClock();
  const catalog = catalogServiceMock({
    entities: [component('claiming', 'course/consul'), component('pointed-at')],
  });
  const readClaims = jest.spyOn(catalog, 'streamEntities');
  const askRefs = jest.spyOn(catalog, 'getEntitiesByRefs');
  const record = new AppStore(clock).put(
    makeView({ entityRefs: [POINTED_AT] }),
    makeStatefulSet(),
  );

  function create(isPolicyAsked: boolean): AppEntities {
    return new AppEntities({
      catalog,
      auth: mockServices.auth(),
      clock,
      logger: mockServices.logger.mock(),
      settings: { clusters: new Map() },
      isPolicyAsked,
    });
  }

  const reader = (name: string) => mockCredentials.user(`user:default/${name}`);

  beforeEach(() => {
    readClaims.mockClear();
    askRefs.mockClear();
  });

  it('queries the catalog once for all readers, and again after 30 s', async () => {
    const entities = create(false);
    const ask = () =>
      Promise.all(['a', 'b', 'c'].map(it => entities.of([record], reader(it))));
    for (const [refs] of await ask()) {
      expect(refs).toEqual([CLAIMING, POINTED_AT]);
    }
    await ask();
    expect(readClaims).toHaveBeenCalledTimes(1);
    expect(askRefs).toHaveBeenCalledTimes(1);
    await clock.advance(30_000);
    await ask();
    expect(readClaims).toHaveBeenCalledTimes(2);
    expect(askRefs).toHaveBeenCalledTimes(2);
  });

  it('omits an entity that the policy hides from the reader', async () => {
    const hidden = reader('b');
    askRefs.mockImplementation(async ({ entityRefs }, options) => ({
      items: entityRefs.map(ref =>
        (options as any).credentials === hidden && ref === CLAIMING
          ? undefined
          : component('seen'),
      ),
    }));
    const entities = create(true);
    expect(await entities.of([record], reader('a'))).toEqual([
      [CLAIMING, POINTED_AT],
    ]);
    expect(await entities.of([record], hidden)).toEqual([[POINTED_AT]]);
  });

  it("falls back to the StatefulSet's links if the catalog does not respond", async () => {
    askRefs.mockRejectedValue(new Error('The catalog is away'));
    expect(await create(true).of([record], reader('a'))).toEqual([
      [POINTED_AT],
    ]);
  });
});
