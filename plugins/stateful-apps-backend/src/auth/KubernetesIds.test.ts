import { makeView } from '../__testUtils__/makeView';
import { answeringOnce, entity, TEAM } from './__testUtils__/catalogOutage';
import { asOneEntity, KubernetesIds } from './KubernetesIds';

const OTHER = 'group:default/other';
const ENTITY = 'component:default/db';
const { ref } = makeView();

describe('a catalog outage', () => {
  it('does not extend a claim to a kubernetes-id', async () => {
    const options = answeringOnce(entity);
    const ids = new KubernetesIds(options);
    await ids.load(['db']);
    expect(ids.claimants('db', ref)).toHaveLength(1);
    await options.clock.advance(60_000);
    await ids.load(['db']);
    expect(ids.claimants('db', ref)).toBeUndefined();
  });
});

it('derives an owner only if all claimants agree', () => {
  const claimants = (...owners) =>
    owners.map((owner, index) => ({
      entityRef: `${ENTITY}-${index}`,
      owners: [owner],
    }));
  expect(asOneEntity(claimants(TEAM, TEAM)).owners).toEqual([TEAM]);
  expect(asOneEntity(claimants(TEAM, TEAM, OTHER))).toBe('missing');
});
