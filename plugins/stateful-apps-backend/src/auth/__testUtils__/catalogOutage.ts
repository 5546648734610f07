import { ManualClock } from '../../__testUtils__/ManualClock';

export const TEAM = 'group:default/team';

export const entity = {
  kind: 'Component',
  metadata: {
    name: 'db',
    annotations: { 'backstage.io/kubernetes-id': 'db' },
  },
  relations: [{ type: 'ownedBy', targetRef: TEAM }],
};

/** The options of a catalog cache. The catalog returns `item` once, and then fails. */
export function answeringOnce(item) {
  const read = jest
    .fn(() => Promise.reject(new Error('Down.')))
    .mockResolvedValueOnce({ items: [item] });
  return {
    auth: { getOwnServiceCredentials: async () => ({}) },
    catalog: { getEntities: read, getEntitiesByRefs: read },
    clock: new ManualClock(),
    logger: { warn: jest.fn() },
  };
}
