import { ANNOTATION_EXPECTED_OWNER } from '@stateful-apps/backstage-plugin-common';
import { makeStatefulSet } from '../__testUtils__/makeStatefulSet';
import { makeView } from '../__testUtils__/makeView';
import { ManualClock } from '../__testUtils__/ManualClock';
import { AccessControl } from './AccessControl';
import { EntityOwners } from './EntityOwners';
import { asOneEntity, KubernetesIds } from './KubernetesIds';
import { AppOwners } from './owners';
import { ParentGroups } from './ParentGroups';

const TEAM = 'group:default/team';
const OTHER = 'group:default/other';
const ENTITY = 'component:default/db';
const { ref } = makeView();
const credentials = { principal: { type: 'user' } };
const auth = {
  isPrincipal: ({ principal }, type) => principal.type === type,
  getOwnServiceCredentials: async () => ({}),
};
const fail = () => Promise.reject(new Error('Down.'));

describe('a catalog outage', () => {
  const entity = {
    kind: 'Component',
    metadata: {
      name: 'db',
      annotations: { 'backstage.io/kubernetes-id': 'db' },
    },
    relations: [{ type: 'ownedBy', targetRef: TEAM }],
  };

  function answeringOnce(item) {
    const read = jest.fn(fail).mockResolvedValueOnce({ items: [item] });
    return {
      auth,
      catalog: { getEntities: read, getEntitiesByRefs: read },
      clock: new ManualClock(),
      logger: { warn: jest.fn() },
    };
  }

  it("does not extend the access of an entity's owner", async () => {
    const options = answeringOnce(entity);
    const owners = new EntityOwners(options);
    await owners.load([ENTITY]);
    expect(owners.of([ENTITY])).toEqual([TEAM]);
    await options.clock.advance(60_000);
    await owners.load([ENTITY]);
    expect(owners.of([ENTITY])).toEqual([]);
  });

  it('does not extend a claim to a kubernetes-id', async () => {
    const options = answeringOnce(entity);
    const ids = new KubernetesIds(options);
    await ids.load(['db']);
    expect(ids.claimants('db', ref)).toHaveLength(1);
    await options.clock.advance(60_000);
    await ids.load(['db']);
    expect(ids.claimants('db', ref)).toBeUndefined();
  });

  it('does not extend the access of a child group', async () => {
    const options = answeringOnce({
      relations: [{ type: 'childOf', targetRef: OTHER }],
    });
    const parents = new ParentGroups(options);
    expect(await parents.withAncestors([TEAM])).toEqual([TEAM, OTHER]);
    await options.clock.advance(60_000);
    expect(await parents.withAncestors([TEAM])).toEqual([TEAM]);
  });
});

it("applies no policy decision if the access rules cannot get the user's groups", async () => {
  const control = new AccessControl({
    auth,
    config: {
      getOptional: () => ({ adminGroups: [TEAM] }),
      getOptionalBoolean: () => true,
    },
    userInfo: { getUserInfo: fail },
  });
  await expect(
    control.narrow(
      { result: 'ALLOW' },
      'stateful-apps.snapshot.download',
      credentials,
    ),
  ).rejects.toThrow('Down.');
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

it('falls back to no other owner if the expected owner is invalid', () => {
  const owners = new AppOwners({
    links: { allowed: () => [TEAM] },
    entities: {
      of: () => [TEAM],
      get: () => ({ owners: [TEAM] }),
      describingApp: () => undefined,
    },
    derived: { of: () => undefined },
    settings: { clusters: new Map() },
  });
  const ownersWith = annotations =>
    owners.of({
      view: { ref, entityRefs: [ENTITY] },
      statefulSet: makeStatefulSet({ annotations }),
    });
  expect(ownersWith({})).toEqual([TEAM]);
  expect(ownersWith({ [ANNOTATION_EXPECTED_OWNER]: 'group:' })).toEqual([]);
});
