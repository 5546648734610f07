import {
  annotated,
  budget,
  chartApp,
  makeUnready,
  PEERS,
  refusalOf,
} from '../../../__testUtils__/chartApp';
import { approvedRun } from '../../__testUtils__/approvedRun';
import { withSnapshots } from '../../__testUtils__/withSnapshots';
import { planRepair } from '../../plan/planRepair';
import { nextMove } from '../../run/nextMove';

const GIB = 2 ** 30;
const REQUEST = { repair: 'restore-volumes', snapshot: 'first' };

let app;
const use = options => {
  app = withSnapshots(chartApp({ replicas: 3, ...options }));
};
const restore = more => planRepair(app, { ...REQUEST, ...more });
const risksOf = more => restore(more).risks?.map(({ code }) => code);
const swapsOf = more => restore(more).steps[0].action.swaps;

beforeEach(() => use());

describe('the plan', () => {
  it('says that an operator has recreated the StatefulSet, and still requires consent', () => {
    app.statefulSet.owner = { kind: 'Broker', name: 'mq', uid: 'mq' };
    for (const it of app.snapshots.items) it.appUid = 'earlier';
    app.statefulSet.annotations = {
      'stateful-apps.io/source-paused': `Broker/mq@${app.now} by ada`,
    };
    expect(restore().loss).toMatchObject({
      isForeignBackup: true,
      sentence: expect.stringMatching(/Broker mq recreated.*catalog owner/),
    });
  });

  it('replaces all PVCs of all replicas, without a loss', () => {
    use({
      claims: { data: '/data', wal: '/wal' },
      spec: { persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } },
    });
    expect(swapsOf()).toHaveLength(6);
    expect([restore().loss, risksOf()]).toEqual([
      undefined,
      ['ReplicasMayDiffer'],
    ]);
  });

  it.each([
    [
      'the template',
      () => (app.statefulSet.claimTemplates[0].requestedBytes = 3 * GIB),
    ],
    ['the volume', () => (app.claims[0].actualBytes = 3 * GIB)],
    ['the snapshot', () => (app.snapshots.items[0].restoreBytes = 3 * GIB)],
  ])('requests the size of %s if it is the largest', (_, grow) => {
    grow();
    expect(swapsOf()[0].staging.spec.resources.requests.storage).toBe('3072Mi');
  });

  it("matches the template's modes and the replica's node", () => {
    const modes = {
      accessModes: ['ReadWriteOncePod'],
      volumeMode: 'Block',
      volumeAttributesClassName: 'gold',
      resources: {},
    };
    use({
      spec: {
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: modes }],
      },
    });
    expect(swapsOf({ ordinal: 2 })[0].staging).toMatchObject({
      metadata: {
        annotations: { 'volume.kubernetes.io/selected-node': 'node-2' },
      },
      spec: modes,
    });
  });

  it.each([
    ['CSI driver', () => (app.storageClasses[0].provisioner = 'local')],
    ['not ready to use', () => (app.snapshots.items[1].isReady = false)],
    [
      'no snapshot of PVC data-db-1',
      () => {
        use({ env: PEERS });
        app.snapshots.items.splice(1, 1);
      },
    ],
    ['db-0, whose newer data', () => app.snapshots.items.shift()],
    ['Rescue the data', () => (app.claims[1].deletionTimestamp = app.now)],
    ['would keep PVC data-db-1', () => (app.claims[1].finalizers = ['a/b'])],
    ['would keep pod db-1', () => (app.pods[1].finalizers = ['a/b'])],
    [
      'in use by pod job',
      () => (app.claimUsers = [{ pod: 'job', claim: 'data-db-1' }]),
    ],
    ['unknown which pods', () => (app.claimUsers = { unknown: 'Forbidden.' })],
    ['may still be running on node-1', () => (app.nodes[1].ready = 'Unknown')],
    [
      'could not be kept',
      () => (app.persistentVolumes[1].deletionTimestamp = app.now),
    ],
    [
      'is reserved for',
      () =>
        app.persistentVolumes.push({
          name: 'rival',
          claim: { name: 'data-db-1' },
        }),
    ],
    [
      'binds to no other',
      () => (app.statefulSet.claimTemplates[0].volumeName = 'pv'),
    ],
    [
      'PodDisruptionBudget db',
      () => {
        use({
          others: [budget({ maxUnavailable: 1 }, 1)],
          metadata: annotated('replication', 'independent'),
        });
        app.snapshots.items.pop();
      },
    ],
    [
      "Consul's backups",
      () =>
        use({
          image: 'hashicorp/consul:1.14',
          container: { args: ['agent', '-server'] },
        }),
    ],
    [
      'restore-by-hand.md#restore-etcd',
      () => use({ image: 'coreos/etcd:v3.6.0' }),
    ],
  ])('is refused: %s', (sentence, change) => {
    change();
    expect(refusalOf(restore())).toContain(sentence);
  });

  it('offers all replicas if OrderedReady would not recreate one', () => {
    use({ spec: { podManagementPolicy: 'OrderedReady' } });
    makeUnready(app, 0);
    expect(refusalOf(restore({ ordinal: 1 }))).toContain(
      'restore all replicas',
    );
    expect(refusalOf(restore())).toBe('');
    expect(refusalOf(restore({ ordinal: 0 }))).toBe('');
  });

  it('restores the members of a quorum only together', () => {
    use({ env: PEERS });
    expect(refusalOf(restore({ ordinal: 1 }))).toContain('forget its votes');
    expect(refusalOf(restore())).toBe('');
  });

  it('names the risk of one replica of an unknown app', () => {
    expect(risksOf({ ordinal: 1 })).toEqual(['PartialRestore']);
    expect(risksOf({ snapshot: 'data-db-1-first' })).toEqual([
      'PartialRestore',
    ]);
    use({ replicas: 1 });
    expect(risksOf({ ordinal: 0 })).toBeUndefined();
  });

  it('never moves a snapshot to another replica', () => {
    expect(
      refusalOf(restore({ snapshot: 'data-db-1-first', ordinal: 0 })),
    ).toContain('has the data of db-1');
  });

  it.each([
    [
      'the init container of a web server',
      () =>
        use({
          image: 'nginx',
          pod: {
            initContainers: [
              {
                name: 'seed',
                volumeMounts: [{ name: 'data', mountPath: '/data' }],
              },
            ],
          },
        }),
    ],
    [
      'a newer pod template',
      () => (app.snapshots.items[0].takenAt = '2026-11-01T00:00:00Z'),
    ],
  ])('warns that %s may change the files', (_, change) => {
    change();
    expect(risksOf()).toContain('RestoredFilesChanged');
  });

  it.each([
    { appUid: 'earlier' },
    { appUid: undefined, creationTimestamp: '2026-01-01T00:00:00Z' },
  ])('treats a snapshot with %j as foreign', change => {
    Object.assign(app.snapshots.items[0], change);
    expect(restore().loss.isForeignBackup).toBe(true);
  });

  it('waits for a rollout, unless a crashing pod blocks it', () => {
    app.statefulSet.status.currentRevision = 'db-migrated';
    app.pods[0].revision = 'db-migrated';
    expect(restore().refusedBy).toBe('NobodyElseActs');
    makeUnready(app, 2);
    Object.assign(app.pods[2].containers[0], {
      ready: false,
      state: 'waiting',
      reason: 'CrashLoopBackOff',
      restartCount: 5,
    });
    expect(refusalOf(restore())).toBe('');
  });

  it('restores an app that was scaled to zero', () => {
    app.statefulSet.replicas = 0;
    app.pods = [];
    expect(swapsOf()).toHaveLength(3);
    expect(risksOf({ ordinal: 1 })).toEqual(['PartialRestore']);
  });

  it('refuses an undo onto a node that is gone', () => {
    app.claims.push({
      ...app.claims[0],
      name: 'data-db-0-replaced-v1',
      volumeName: 'old',
    });
    const volume = { ...app.persistentVolumes[0], name: 'old' };
    app.persistentVolumes.push(volume);
    expect(refusalOf(restore({ snapshot: 'replaced-v1' }))).toBe('');
    volume.pinnedToNodes = ['gone'];
    expect(refusalOf(restore({ snapshot: 'replaced-v1' }))).toContain(
      'No node can run db-0',
    );
  });

  it('tells an attributes class named none from no class', () => {
    app.claims.push({
      ...app.claims[0],
      name: 'data-db-0-replaced-v1',
      volumeName: 'old',
    });
    app.persistentVolumes.push({
      ...app.persistentVolumes[0],
      name: 'old',
      volumeAttributesClassName: 'none',
    });
    expect(refusalOf(restore({ snapshot: 'replaced-v1' }))).toContain(
      'volumeAttributesClassName',
    );
  });

  it('warns that the snapshots may go with a replaced volume', () => {
    const claim = 'data-db-0-replaced-v1';
    app.claims.push({
      ...app.claims[0],
      name: claim,
      creationTimestamp: app.snapshots.items[0].takenAt,
    });
    expect(
      planRepair(app, { repair: 'delete-claim', claim }).loss.sentence,
    ).toContain('data-db-0-first may stop working');
  });
});

describe('the run', () => {
  const [STAGE, , SWAP, SETTLE] = [0, 1, 2, 3];

  function runAt(step, more) {
    const run = approvedRun(restore(), {
      request: REQUEST,
      setUid: 'db',
      ...more,
    });
    run.steps.fill(
      { startedAt: app.now, endedAt: app.now, outcome: 'done', notes: [] },
      0,
      step,
    );
    return run;
  }
  const pass = minutes => {
    app.now = new Date(Date.parse(app.now) + minutes * 60_000).toISOString();
  };

  it('reverts if it is cancelled before the swap, and finishes afterwards', () => {
    const run = runAt(SWAP, { isCancelled: true });
    expect(nextMove(run, app)).toMatchObject({ move: 'do', step: SETTLE });
    run.steps[SWAP].startedAt = app.now;
    expect(nextMove(run, undefined, 0)).toEqual({ move: 'do', step: SWAP });
  });

  it('checks again before the point of no return', () => {
    const run = runAt(SWAP);
    expect(nextMove(run, app)).toEqual({ move: 'do', step: SWAP });
    app.claimUsers = [{ pod: 'job', claim: 'data-db-1' }];
    expect(nextMove(run, app).move).toBe('wait');
    pass(2);
    expect(nextMove(run, app)).toMatchObject({
      step: SETTLE,
      why: expect.stringContaining('pod job'),
    });
  });

  it.each([
    ['True', 'Unknown', 'no longer ready'],
    ['Unknown', 'True', 'ready again'],
  ])(
    'does not swap after a node went from Ready=%s to %s',
    (planned, ready, change) => {
      Object.assign(app.nodes[1], { ready: planned, readySince: app.now });
      app.statefulSet.annotations = {
        'stateful-apps.io/machines-off': `node-1@${app.now} by anna`,
      };
      const run = runAt(SWAP);
      expect(nextMove(run, app)).toEqual({ move: 'do', step: SWAP });
      app.nodes[1].ready = ready;
      const why = `Node node-1 of pod db-1 is ${change}. Plan the restore again.`;
      expect(nextMove(run, app)).toEqual({ move: 'wait', step: SWAP, why });
      pass(2);
      expect(nextMove(run, app)).toEqual({ move: 'do', step: SETTLE, why });
    },
  );

  it('is done only on the restored volumes, also in a recreated StatefulSet', () => {
    const run = runAt(SETTLE + 1);
    run.steps[STAGE].notes.push({
      incoming: { claim: 'data-db-0', volume: 'restored' },
    });
    app.statefulSet.uid = 'recreated';
    pass(2);
    expect(nextMove(run, app).state).toBe('needs-person');
    app.claims[0].volumeName = 'restored';
    expect(nextMove(run, app).move).toBe('pass');
  });

  it('stops if the app is scaled up before the swap', () => {
    const run = runAt(SWAP);
    app.statefulSet.replicas = 4;
    expect(nextMove(run, app).why).toBe('The StatefulSet was scaled.');
  });

  it('waits for a slow driver until the deadline', () => {
    const run = runAt(STAGE);
    run.steps[STAGE].startedAt = app.now;
    pass(12 * 60 - 1);
    expect(nextMove(run, app).step).toBe(STAGE);
    pass(2);
    expect(nextMove(run, app).step).toBe(SETTLE);
  });
});
