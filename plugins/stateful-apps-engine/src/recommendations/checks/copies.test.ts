import {
  annotated,
  chartApp,
  PEERS,
  refusalOf,
} from '../../__testUtils__/chartApp';
import { patroniApp } from '../../__testUtils__/patroniApp';
import { withSnapshots } from '../../operations/__testUtils__/withSnapshots';
import { planRepair } from '../../operations/plan/planRepair';
import { loadFixture } from '../../testUtils';
import { advise, overviewOf } from '../advise';

const SAVED = '2026-11-21T00:00:00Z';
const LOST = '2026-11-22T00:00:00Z';

const INDEPENDENT = { metadata: annotated('replication', 'independent') };

let app;
const find = reason => advise(app).items.find(it => it.reason === reason);

describe('VolumeLost', () => {
  function lose(options, ordinals = [0], create = chartApp) {
    app = withSnapshots(create(options));
    for (const snapshot of app.snapshots.items) snapshot.takenAt = SAVED;
    for (const ordinal of ordinals)
      app.claims[ordinal].creationTimestamp = LOST;
  }
  beforeEach(() => lose());

  it('offers the last snapshot from before the loss, whose deletion is a loss', () => {
    app.snapshots.items.push({
      ...app.snapshots.items[0],
      name: 'a',
      set: 'empty',
      takenAt: app.now,
    });
    const { severity, requests } = find('VolumeLost');
    expect([severity, requests]).toEqual([
      'high',
      [{ repair: 'restore-volumes', snapshot: 'first' }],
    ]);
    expect(refusalOf(planRepair(app, requests[0]))).toBe('');
    const lossOf = snapshot =>
      planRepair(app, { repair: 'delete-snapshot', snapshot }).loss;
    expect(lossOf('first').sentence).toContain('last copy');
    expect(lossOf('empty')).toBeUndefined();
  });

  it('gives each shard the snapshot from before its own loss', () => {
    lose({ replicas: 3, ...INDEPENDENT });
    app.claims[1].creationTimestamp = app.now;
    app.snapshots.items.push(
      ...app.snapshots.items.map(it => ({
        ...it,
        set: 'second',
        takenAt: LOST,
      })),
    );
    expect(find('VolumeLost').requests).toMatchObject([
      { snapshot: 'first', ordinal: 0 },
      { snapshot: 'second', ordinal: 1 },
    ]);
  });

  it.each([
    {},
    { env: PEERS },
    { image: 'bitnami/mariadb-galera' },
    { image: 'bitnami/redis', env: { REDIS_REPLICATION_MODE: 'replica' } },
    { metadata: annotated('replication', 'quorum') },
  ])(
    'says to check the data first if other replicas of %j kept theirs',
    shape => {
      lose({ replicas: 3, ...shape });
      expect(find('VolumeLost').remedy).toMatch(
        /^Check the data first.*Restore that snapshot/,
      );
      expect(find('VolumeLost')).not.toHaveProperty('requests');
    },
  );

  it('reports a later loss after one PVC was dismissed', () => {
    lose({ replicas: 3 }, [2]);
    app.claims[2].annotations = annotated(
      'dismissed-recommendations',
      'VolumeLost',
    ).annotations;
    expect(find('VolumeLost')).toBeUndefined();
    app.claims[0].creationTimestamp = LOST;
    expect(find('VolumeLost').sentence).toMatch(/^PVC data-db-0 was/);
  });

  it('takes no sibling for a copy, even if the members report', () => {
    lose({ replicas: 1 }, [0], patroniApp);
    app.siblings = [{ name: 'b', replicas: 1, ready: [], quorumBy: 'peers' }];
    expect(find('VolumeLost').requests).toHaveLength(1);
  });

  it('warns a quorum at zero that its empty replica may be copied', () => {
    lose({ replicas: 3, env: PEERS }, []);
    app.statefulSet.replicas = 0;
    Object.assign(app, { pods: [], claims: app.claims.slice(1) });
    expect(find('VolumeLost').remedy).toMatch(
      /snapshot the remaining PVCs before you scale up/,
    );
  });

  it('is the only account of the data while it is open', () => {
    lose({}, [], patroniApp);
    expect(overviewOf(app)).toMatchObject({
      copies: 3,
      description: { data: { value: 'all' } },
    });
    lose({}, [0, 1, 2], patroniApp);
    expect(find('VolumeLost')).toBeDefined();
    const { copies, description } = overviewOf(app);
    expect([copies, description]).toEqual([undefined, undefined]);
  });

  it('comes before an app at zero starts empty', () => {
    app.statefulSet.replicas = 0;
    Object.assign(app, { pods: [], claims: [] });
    expect(find('VolumeLost').remedy).toContain('before you scale up');
  });

  it('goes by the recorded PVC if there is no snapshot', () => {
    app.snapshots.items = [];
    expect(find('VolumeLost')).toBeUndefined();
    app.history = [
      {
        ordinal: 0,
        at: LOST,
        from: { claimUids: { data: 'old' } },
        to: { claimUids: { data: 'data-db-0' } },
      },
    ];
    expect(find('VolumeLost').remedy).toContain('your own backup');
  });

  it.each([
    ['a restore or a rescue', () => (app.claims[0].uid = 'rebound')],
    [
      'a restore into a waiting PVC',
      () => {
        app.claims[0].uid = 'waiting';
        app.persistentVolumes[0].creationTimestamp = app.now;
      },
    ],
    ['a restore by another tool', () => (app.claims[0].hasDataSource = true)],
    [
      'an approved loss',
      () => (app.discarded = [{ replica: 'db-0', at: LOST }]),
    ],
    ['replication that Patroni reports', () => lose({}, [1], patroniApp)],
    ["another owner's app", () => (app.snapshots.items[0].appUid = 'earlier')],
  ])('is silent after %s', (_, change) => {
    change();
    expect(find('VolumeLost')).toBeUndefined();
  });

  it.each([
    [
      'all members of a quorum',
      () => lose({ replicas: 3, env: PEERS }, [0, 1, 2]),
    ],
    ['one shard', () => lose({ replicas: 3, ...INDEPENDENT }, [1])],
    [
      'newer data than an operation gave up',
      () => (app.discarded = [{ replica: 'db-0', at: '2026-11-20T12:00:00Z' }]),
    ],
  ])('leads to a plan after the loss of %s', (_, change) => {
    change();
    expect(refusalOf(planRepair(app, find('VolumeLost').requests[0]))).toBe('');
  });
});

describe('hasSingleCopy', () => {
  const hasSingleCopy = inputs => overviewOf(inputs).hasSingleCopy === true;

  function use(options, saved = 0) {
    app = withSnapshots(chartApp(options));
    app.snapshots.items.length = saved;
  }

  it.each([
    ['one replica', {}, 0, true],
    ['one replica with a snapshot', {}, 1, false],
    ['replicas that may be copies', { replicas: 2 }, 0, false],
    [
      'independent replicas of which one has a snapshot',
      { replicas: 2, ...INDEPENDENT },
      1,
      true,
    ],
    ['a quorum', { replicas: 3, image: 'zookeeper' }, 0, false],
    [
      'a quorum on the disks of one node',
      { replicas: 3, env: PEERS, nodeOf: () => 0 },
      0,
      true,
    ],
    [
      'a named backup tool',
      { metadata: annotated('snapshots', 'velero') },
      0,
      false,
    ],
  ])('counts %s', (_, options, saved, expected) => {
    use(options, saved);
    expect(hasSingleCopy(app)).toBe(expected);
  });

  it('does not flag Consul on three nodes', () => {
    expect(hasSingleCopy(loadFixture('consul-persistent-healthy'))).toBe(false);
  });
});
