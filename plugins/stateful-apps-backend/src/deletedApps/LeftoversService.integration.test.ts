import { mockCredentials } from '@backstage/backend-test-utils';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { ManualClock } from '../__testUtils__/ManualClock';
import { LeftoversService } from './LeftoversService';

const { ref, statefulSet, claims } = loadFixture('web-two-identities');

function list(
  world: {
    hasSet?: boolean;
    state?: string;
    mounted?: string;
    mayRead?: boolean;
    snapshots?: object[];
  } = {},
) {
  const { hasSet, state = 'live', mounted, mayRead = true } = world;
  const sets = hasSet ? [statefulSet] : [];
  const watcher = {
    freshness: () => [{ resource: 'statefulsets', state }],
    watchSnapshots: () => {},
    store: {
      all: (resource: string) =>
        ({
          statefulsets: sets,
          volumesnapshots: world.snapshots ?? [],
          volumesnapshotcontents: [],
        })[resource] ?? claims,
      snapshotsOf: () => [],
      claimsNamedAfter: () => claims,
      find: () => undefined,
    },
  };
  const job = {
    metadata: {
      name: 'export',
      namespace: ref.namespace,
      uid: '1',
      resourceVersion: '1',
    },
    spec: {
      volumes: [{ name: 'a', persistentVolumeClaim: { claimName: mounted } }],
    },
  };
  return new LeftoversService({
    fleet: { clusters: () => new Map([[ref.cluster, { watcher }]]) },
    gateway: {
      list: async () => ({ items: [job], metadata: { resourceVersion: '1' } }),
    },
    snapshotOwners: {
      recordsIn: async () =>
        new Map([['own', { name: ref.name, owners: ['shop'] }]]),
    },
    owners: { ofLeftovers: async () => [] },
    clock: new ManualClock(),
  } as never).list(
    {},
    { credentials: mockCredentials.user() },
    ({ owners }) => mayRead || owners.includes('shop'),
  );
}

describe('the PVCs of deleted StatefulSets', () => {
  it('are listed with a warning, except those that a pod mounts', async () => {
    expect((await list({ mounted: 'www-web-0' })).items).toMatchObject([
      {
        ref,
        claims: [{ name: 'www-web-1' }],
        warning: expect.stringMatching(/last copy/),
        command: `kubectl -n ${ref.namespace} delete pvc www-web-1`,
      },
    ]);
  });

  it.each([{ hasSet: true }, { mayRead: false }])(
    'are not listed with %j',
    async world => {
      expect(await list(world)).toEqual({ items: [], problems: [] });
    },
  );

  it('are not listed if the StatefulSet may only be unreadable', async () => {
    expect(await list({ state: 'forbidden' })).toEqual({
      items: [],
      problems: [expect.stringMatching(/statefulsets are not current/)],
    });
  });
});

it('lists the snapshots of a deleted app, and to an owner only the recorded ones', async () => {
  const snapshots = ['own', 'unrecorded'].map(name => ({
    name,
    uid: name,
    namespace: ref.namespace,
    claim: 'www-web-0',
  }));
  expect((await list({ snapshots })).items).toMatchObject([
    { ref, snapshots: [{ name: 'own' }, { name: 'unrecorded' }] },
  ]);
  expect((await list({ snapshots, mayRead: false })).items).toMatchObject([
    {
      claims: [],
      snapshots: [{ name: 'own' }],
      command: expect.stringMatching(/volumesnapshot own$/),
    },
  ]);
});
