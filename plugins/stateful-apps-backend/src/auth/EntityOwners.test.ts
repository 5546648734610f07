import { answeringOnce, entity, TEAM } from './__testUtils__/catalogOutage';
import { EntityOwners } from './EntityOwners';

const ENTITY = 'component:default/db';

describe('a catalog outage', () => {
  it("does not extend the access of an entity's owner", async () => {
    const options = answeringOnce(entity);
    const owners = new EntityOwners(options);
    await owners.load([ENTITY]);
    expect(owners.of([ENTITY])).toEqual([TEAM]);
    await options.clock.advance(60_000);
    await owners.load([ENTITY]);
    expect(owners.of([ENTITY])).toEqual([]);
  });
});
