import { mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { ManualClock } from '../__testUtils__/ManualClock';
import { EntityOwners } from './EntityOwners';

function component(name: string): Entity {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: { namespace: 'default', name },
    relations: [{ type: 'ownedBy', targetRef: `group:default/of-${name}` }],
  };
}

function prepare() {
  const clock = new ManualClock();
  const catalog = catalogServiceMock({
    entities: [component('web'), component('shop')],
  });
  const asked = jest.spyOn(catalog, 'getEntitiesByRefs');
  const owners = new EntityOwners({
    catalog,
    auth: mockServices.auth(),
    clock,
    logger: mockServices.logger.mock(),
  });
  return { clock, asked, owners };
}

describe('EntityOwners', () => {
  it('caches owners for a minute, and evicts unused entities', async () => {
    const { clock, asked, owners } = prepare();
    await owners.load(['component:default/web']);
    expect(owners.of(['component:default/web'])).toEqual([
      'group:default/of-web',
    ]);
    await owners.load(['component:default/web']);
    expect(asked).toHaveBeenCalledTimes(1);

    await clock.advance(4 * 60_000);
    await owners.load(['component:default/shop']);
    expect(owners.of(['component:default/web'])).toHaveLength(1);
    await clock.advance(2 * 60_000);
    await owners.load(['component:default/shop']);
    expect(owners.of(['component:default/web'])).toEqual([]);
    expect(owners.of(['component:default/shop'])).toHaveLength(1);
  });

  it('refreshes owners even if the wall clock is set back', async () => {
    const { clock, asked, owners } = prepare();
    await owners.load(['component:default/web']);
    clock.setBack(3_600_000);
    await clock.advance(60_000);
    await owners.load(['component:default/web']);
    expect(asked).toHaveBeenCalledTimes(2);
  });
});
