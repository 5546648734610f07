import {
  ClusterStatusView,
  RemoteSnapshot,
  SnapshotContentFacts,
} from '../../common';
import {
  describeRemoteSets,
  fateOfRemote,
  isUnreachable,
  SeenContents,
} from './remoteSnapshots';

function remote(
  claim: string,
  day: number,
  change: Partial<SnapshotContentFacts> = {},
): RemoteSnapshot {
  const uid = `${claim}.${day}`;
  const at = `2026-11-0${day}T00:00:00Z`;
  return {
    content: {
      name: `content-${uid}`,
      uid,
      creationTimestamp: at,
      takenAt: at,
      driver: 'csi.example.com',
      handle: `handle-${uid}`,
      className: 'cloud',
      snapshot: { namespace: 'shop', name: 'any', uid: `of-${uid}` },
      isRetained: false,
      isPreProvisioned: false,
      isReady: true,
      ...change,
    } as SnapshotContentFacts,
    importName: `imported-${uid}`,
    recorded: { claim, set: `day-${day}` },
    storageClassUids: ['fast', 'slow'],
  };
}

describe('a recorded snapshot', () => {
  const { content } = remote('data-db-0', 1);
  const imported = { ...content, uid: 'import', isPreProvisioned: true };

  it.each<[string, string, Partial<SeenContents>, boolean?]>([
    ['deleted', 'its cluster has deleted its content', {}],
    ['missing', 'that content was retained', {}, true],
    ['missing', 'the watches are not live', { isCurrent: false }],
    ['missing', 'the cluster was rebuilt', { storageClassUids: ['new'] }],
    ['present', 'its content exists', { contents: [content] }],
    ['present', 'it is imported', { contents: [imported] }],
    [
      'deleted',
      'only another driver has its handle',
      { contents: [{ ...content, driver: 'other' }] },
    ],
  ])('is %s if %s', (...[fate, , seen, isRetained = false]) => {
    expect(
      fateOfRemote(remote('data-db-0', 1, { isRetained }), {
        contents: [],
        storageClassUids: ['slow'],
        isCurrent: true,
        ...seen,
      }),
    ).toBe(fate);
  });
});

it('lists the sets newest first, with imports that check the class and retain the snapshot', () => {
  const { items } = describeRemoteSets([
    remote('data-db-0', 1),
    remote('data-db-1', 2),
    remote('data-db-0', 2),
  ]).retained!;
  expect(items).toMatchObject([
    {
      name: 'day-2',
      contents: [{ claim: 'data-db-0' }, { claim: 'data-db-1' }],
    },
    { name: 'day-1', isRecorded: true },
  ]);
  expect(items[1].command).toMatch(
    /^kubectl get volumesnapshotclass cloud &&\n.*"deletionPolicy":"Retain".*"snapshotHandle":"handle-data-db-0\.1"/s,
  );
});

it.each([
  [true, 'stale', { statefulsets: 'stale' }],
  [true, 'failed', { statefulsets: 'failed' }],
  [true, 'failed', {}],
  [false, 'failed', { statefulsets: 'forbidden' }],
  [false, 'failed', { pods: 'failed' }],
  [false, 'loading', { statefulsets: 'loading' }],
  [false, 'live', {}],
])(
  'is unreachable: %s, for a %s cluster with %j',
  (expected, state, watches) => {
    const notLive = Object.entries(watches).map(([resource, it]) => ({
      resource,
      state: it,
    }));
    expect(isUnreachable({ state, notLive } as ClusterStatusView)).toBe(
      expected,
    );
  },
);
