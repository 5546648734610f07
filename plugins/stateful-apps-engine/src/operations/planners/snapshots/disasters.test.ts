import {
  budget,
  chartApp,
  LABELS,
  makeUnready,
  PEERS,
  refusalOf,
} from '../../../__testUtils__/chartApp';
import { underSource } from '../../../__testUtils__/underSource';
import {
  offerVolumeOperations,
  projectObject,
  REPAIR_RISKS,
} from '../../../common';
import { assessApp } from '../../../status/assessApp';
import { withSnapshots } from '../../__testUtils__/withSnapshots';
import { planRepair } from '../../plan/planRepair';

const REQUEST = { repair: 'restore-volumes', snapshot: 'first' };
const HOST = 'kubernetes.io/hostname';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const APART = {
  affinity: {
    podAntiAffinity: {
      [REQUIRED]: [
        { topologyKey: HOST, labelSelector: { matchLabels: LABELS } },
      ],
    },
  },
};
const ORDERED = { podManagementPolicy: 'OrderedReady' };
const NAMED = {
  replicas: 1,
  spec: { volumeClaimTemplates: [] },
  pod: {
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'files' } }],
  },
};

let app;
const use = options => {
  app = withSnapshots(chartApp({ replicas: 3, ...options }));
};
function restore(more) {
  const plan = planRepair(app, { ...REQUEST, ...more });
  expect(refusalOf(plan)).toBe('');
  return plan;
}
const refusal = more =>
  planRepair(app, { ...REQUEST, ...more }).guards.find(
    it => it.outcome !== 'pass',
  );
const swaps = more => restore(more).steps[0].action.swaps;
const risk = (code, more) => restore(more).risks?.find(it => it.code === code);
function scaleTo(replicas) {
  app.statefulSet.replicas = replicas;
  app.pods.length = replicas;
}
function unschedule(ordinal) {
  Object.assign(app.pods[ordinal], {
    nodeName: undefined,
    phase: 'Pending',
    containers: [],
    conditions: [
      {
        type: 'PodScheduled',
        status: 'False',
        message: 'volume node affinity conflict',
        lastTransitionTime: '2026-11-21T00:00:00Z',
      },
    ],
  });
}

beforeEach(() => use());

describe('a restore covers', () => {
  it.each([1, 3])('all volumes at zero, although %d PVCs are gone', count => {
    scaleTo(0);
    app.claims.splice(-count);
    expect(offerVolumeOperations(assessApp(app, 0))).toContainEqual(REQUEST);
    expect(swaps()).toHaveLength(3);
    expect(swaps()[2]).toMatchObject({
      claim: 'data-db-2',
      claimUid: '',
      volume: '',
      labels: LABELS,
      staging: { spec: { storageClassName: 'disk' } },
    });
    expect(restore().risks).toMatchObject([{ code: 'ReplicasMayDiffer' }]);
  });

  it.each([
    [{ phase: 'Lost', volumeName: 'gone' }, 'data-db-1'],
    [{ phase: 'Pending', volumeName: undefined }, ''],
  ])('a PVC with %j', (change, claimUid) => {
    use({ spec: ORDERED });
    Object.assign(app.claims[1], change);
    expect(restore().loss.sentence).toContain(
      'may still have the data mounted',
    );
    unschedule(1);
    expect(swaps()[1]).toMatchObject({ claimUid, volume: '' });
    expect(restore().loss).toBeUndefined();
  });

  it('a pod on an unreachable node, once its host is confirmed off', () => {
    Object.assign(app.nodes[1], { ready: 'Unknown', readySince: app.now });
    expect(refusal()).toMatchObject({
      guard: 'GoneForGood',
      command: expect.stringContaining('machines-off'),
    });
    app.statefulSet.annotations = {
      'stateful-apps.io/machines-off': `node-1@${app.now} by anna`,
    };
    expect(swaps().map(it => it.lostPodUids)).toEqual([
      undefined,
      ['db-1'],
      undefined,
    ]);
  });

  it('one run of snapscheduler, which the plugin does not delete', () => {
    use({ env: PEERS });
    app.snapshots.items = app.claims.flatMap(({ name }) =>
      ['0400', '0500'].map(when =>
        projectObject('volumesnapshots', {
          metadata: {
            name: name + when,
            uid: name + when,
            namespace: 'course',
            creationTimestamp: app.now,
            labels: {
              'snapscheduler.backube/schedule': 'hourly',
              'snapscheduler.backube/when': when,
            },
          },
          spec: { source: { persistentVolumeClaimName: name } },
          status: { readyToUse: true },
        }),
      ),
    );
    const snapshot = 'hourly-0400';
    expect(offerVolumeOperations(assessApp(app, 0))).toContainEqual({
      ...REQUEST,
      snapshot,
    });
    expect(
      swaps({ snapshot }).map(it => it.staging.spec.dataSourceRef.name),
    ).toEqual(app.claims.map(it => `${it.name}0400`));
    expect(refusal({ repair: 'delete-snapshot', snapshot }).sentence).toContain(
      'Another tool',
    );
  });
});

describe('a set that does not match the replicas', () => {
  it('names the replica that would start empty', () => {
    scaleTo(0);
    app.claims.pop();
    expect(risk('PartialRestore', { ordinal: 0 }).sentence).toContain(
      'db-2 starts empty',
    );
  });

  it.each([1, 2])(
    'names replica %d, which has neither a PVC nor a snapshot',
    ordinal => {
      scaleTo(0);
      app.incarnations = { 2: { goneAt: app.now, claimUids: {} } };
      app.claims.splice(ordinal, 1);
      app.snapshots.items.splice(ordinal, 1);
      expect(risk('PartialRestore').sentence).toMatch(
        new RegExp(`db-${ordinal}.* starts empty`),
      );
    },
  );

  it('names what it lacks', () => {
    use({ claims: { data: '/data', wal: '/wal' } });
    app.snapshots.items.pop();
    expect(risk('PartialRestore')).toMatchObject({
      isRequired: true,
      sentence: expect.stringContaining('no snapshot of PVC wal-db-2'),
    });
  });

  it('names an unused snapshot, which can be restored alone', () => {
    scaleTo(2);
    expect(restore().notes.join()).toContain('Not restored: data-db-2-first');
    expect(swaps({ snapshot: 'data-db-2-first' })).toHaveLength(1);
  });

  it.each([3, 0])(
    'leads a quorum at %d replicas to a complete set',
    replicas => {
      use({ env: PEERS, others: [budget({ maxUnavailable: 1 }, 1)] });
      scaleTo(replicas);
      app.snapshots.items.push({
        ...app.snapshots.items[0],
        name: 'a',
        set: 'part',
      });
      for (const more of [{ snapshot: 'part' }, { ordinal: 1 }])
        expect(swaps(refusal(more).next[0])).toHaveLength(3);
      app.snapshots.items.splice(1, 1);
      app.claims.splice(1, 1);
      expect(refusal().command).toContain('data-db-0-first-copy');
    },
  );

  it.each([
    [undefined, 'pre-provisioned'],
    ['data-vault-0', 'a PVC that the app does not have'],
  ])('says why a snapshot of PVC %s is refused', (claim, sentence) => {
    app.requestedSnapshot = { name: 'other', claim };
    expect(refusal({ snapshot: 'other' }).sentence).toContain(sentence);
  });
});

describe('the new volume', () => {
  it('leaves a zone that is gone, as the status offers', () => {
    use({ replicas: 1 });
    Object.assign(app.persistentVolumes[0], {
      pinnedToNodes: undefined,
      pinnedToZones: ['eu-1a'],
    });
    unschedule(0);
    const [swap] = swaps(assessApp(app, 0).verdict.next.requests[0]);
    expect(swap.staging.metadata.annotations).toEqual({});
    expect(JSON.stringify(swap)).not.toContain('eu-1a');
  });

  it('leaves a cordoned node', () => {
    app.nodes[1].unschedulable = true;
    expect(swaps()[1].fallbackNode).toBe('node-3');
  });

  it('does not leave a volume that is not restored', () => {
    use({ claims: { data: '/data', wal: '/wal' } });
    app.nodes[1].unschedulable = true;
    expect(refusal({ snapshot: 'data-db-1-first' }).sentence).toContain(
      'with PVC wal-db-1',
    );
  });

  it('spreads replicas whose nodes are unknown, although no rule demands it', () => {
    scaleTo(0);
    app.claims.length = 0;
    expect(new Set(swaps().map(it => it.fallbackNode)).size).toBe(3);
    expect(restore().notes.join()).not.toContain('share');
    // The planned node may lack the storage driver.
    const { podAntiAffinity } = swaps()[0].stagingPod.spec.affinity;
    expect(
      podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution,
    ).toMatchObject([{ podAffinityTerm: { topologyKey: HOST } }]);
  });

  it('names the node that its replicas are on, unless their volumes can move', () => {
    use({ replicas: 2, nodeOf: () => 1 });
    expect(restore().notes.join()).toContain('db-0 and db-1 may share node-1');
    for (const it of app.persistentVolumes) delete it.pinnedToNodes;
    expect(restore().notes.join()).not.toContain('share');
  });

  it('names the node that new volumes have to share', () => {
    scaleTo(0);
    app.claims.length = 0;
    app.nodes.length = 2;
    expect(restore().notes.join()).toMatch(/db-0 and db-2 may share node-0/);
  });

  it('keeps apart from the other replicas and their new volumes', () => {
    use({ pod: APART });
    scaleTo(0);
    app.nodes.length = 3;
    app.claims.splice(0, 2);
    expect(swaps().map(it => it.fallbackNode)).toEqual([
      'node-0',
      'node-1',
      'node-2',
    ]);
    const {
      metadata,
      spec: { affinity },
    } = swaps()[0].stagingPod;
    expect(metadata.labels).toEqual({
      app: expect.stringMatching(/-auxiliary$/),
      'stateful-apps.io/staging': expect.any(String),
    });
    expect(affinity.nodeAffinity[REQUIRED].nodeSelectorTerms).toEqual([
      {
        matchExpressions: [
          { key: HOST, operator: 'NotIn', values: ['node-2'] },
        ],
      },
    ]);
    expect(affinity.podAntiAffinity[REQUIRED]).toContainEqual({
      topologyKey: HOST,
      labelSelector: {
        matchLabels: {
          'stateful-apps.io/staging':
            metadata.labels['stateful-apps.io/staging'],
        },
      },
    });
  });

  it('waits for an empty, tainted pool', () => {
    const pod = {
      nodeSelector: { pool: 'db' },
      tolerations: [{ key: 'db', operator: 'Exists' }],
    };
    use({
      replicas: 1,
      pod,
      container: { resources: { requests: { cpu: '2' } } },
    });
    scaleTo(0);
    expect(swaps()[0].stagingPod.spec).toMatchObject({
      ...pod,
      containers: [{ resources: { requests: { cpu: '2000m' } } }],
    });
    expect(restore().notes.join()).toContain('No node is known to fit db-0');
    Object.assign(app.nodes[2], {
      labels: pod.nodeSelector,
      taints: [{ key: 'db', effect: 'NoSchedule' }],
    });
    expect(swaps()[0].fallbackNode).toBe('node-2');
  });
});

describe('a PVC that the pod template names', () => {
  const take = () => planRepair(app, { repair: 'snapshot-volumes' });
  beforeEach(() => use(NAMED));

  it("gets its owner's metadata back, even after it was deleted", () => {
    const annotations = { 'meta.helm.sh/release-name': 'db' };
    Object.assign(app.claims[0], {
      labels: LABELS,
      ownerAnnotations: annotations,
      requestedBytes: 2 ** 20,
    });
    const expected = [
      {
        claim: 'files',
        labels: LABELS,
        manifest: { annotations, size: '1Mi' },
      },
    ];
    expect(swaps()).toMatchObject(expected);
    const [manifest] = take().steps[0].action.manifests;
    manifest.metadata.uid = 'abcdef';
    app.snapshots.items = [
      projectObject('volumesnapshots', {
        ...manifest,
        status: { readyToUse: true },
      }),
    ];
    app.claims = [];
    unschedule(0);
    expect(swaps({ snapshot: manifest.metadata.name })).toMatchObject(expected);
  });

  it('is left alone if another workload uses it', () => {
    app.claimUsers = [{ pod: 'export', claim: 'files' }];
    expect(refusalOf(take())).toContain('in use by pod export');
    expect(refusal().sentence).toContain('in use by pod export');
  });

  it('is left out of a restore only as a risk, and blocks no other snapshot', () => {
    use({ ...NAMED, spec: {}, claims: { wal: '/wal' } });
    app.claimUsers = { unknown: 'Forbidden.' };
    expect(refusal().outcome).toBe('unknown');
    app.claimUsers = [{ pod: 'export', claim: 'files' }];
    expect(risk('PartialRestore').sentence).toContain('Only PVC wal-db-0');
    app.claims.pop();
    expect(take().steps[0].action.manifests).toHaveLength(1);
  });

  it('stops all replicas', () => {
    use({ ...NAMED, replicas: 2, nodeOf: () => 0 });
    expect(swaps()).toMatchObject([{ sharedBy: ['db-0', 'db-1'] }]);
  });
});

describe('restoring all replicas', () => {
  it.each([
    [3, 1],
    [1, 0],
  ])(
    'of %d makes the PDB a risk that no template accepts',
    (replicas, allowed) => {
      use({ replicas, others: [budget({ maxUnavailable: allowed }, allowed)] });
      const { code, isRequired } = risk('DisruptionBudgetExceeded');
      expect([isRequired, REPAIR_RISKS[code].isLoss]).toEqual([true, true]);
    },
  );

  it('warns of OrderedReady, and the status names the deadlock', () => {
    use({ env: PEERS, spec: ORDERED });
    expect(risk('OrderedStart').isRequired).toBe(true);
    makeUnready(app, 0);
    expect(assessApp(app, 0).verdict.sentence).not.toContain('majority');
    app.pods.length = 1;
    const { sentence, next } = assessApp(app, 0).verdict;
    expect(sentence).toContain('OrderedReady creates db-1, db-2 only');
    expect(next.command).toMatch(
      /Parallel.*--cascade=orphan -f db-ordered.yaml/,
    );
    const under = source => assessApp(underSource(source, app), 0).verdict.next;
    expect(under('argoByLabel').command).toMatch(/^kubectl [^&]+Prune=false/);
    expect(under('operator').command).toBeUndefined();
  });
});

describe('cloud drivers', () => {
  it('get their attributes class back, and are undone through a snapshot', () => {
    app.persistentVolumes[0].volumeAttributesClassName = 'fast';
    expect(risk('AttributesClassDiffers').sentence).toContain(
      'data-db-0 (fast)',
    );
    expect(swaps()[0].attributesClass).toBe('fast');
    const claim = 'data-db-0-replaced-v1';
    app.claims.push({ ...app.claims[0], name: claim });
    expect(refusal({ snapshot: 'replaced-v1' }).sentence).toContain(
      `Create a VolumeSnapshot of PVC ${claim}`,
    );
    app.requestedSnapshot = {
      ...app.snapshots.items[0],
      name: 'back',
      claim,
    };
    expect(swaps({ snapshot: 'back' })).toMatchObject([{ claim: 'data-db-0' }]);
  });

  it('offer to delete the failed snapshot that holds a PVC', () => {
    app.claims[0].finalizers = [
      'snapshot.storage.kubernetes.io/pvc-as-source-protection',
    ];
    app.snapshots.items.push({
      ...app.snapshots.items[0],
      name: 'bad',
      set: 'later',
      isReady: false,
      error: 'quota',
    });
    const { sentence, next } = refusal();
    expect(sentence).toContain('bad is not ready ("quota")');
    expect(restore(next[0]).why).toBe('VolumeSnapshot bad is deleted.');
  });

  it.each([
    { repair: 'expand-volumes', size: '2Gi' },
    { repair: 'delete-claim', claim: 'data-db-2' },
  ])('on vSphere, $repair names the snapshots', request => {
    scaleTo(2);
    expect(restore(request).notes).toBeUndefined();
    for (const volume of app.persistentVolumes)
      volume.driver = 'csi.vsphere.vmware.com';
    expect(restore(request).notes.join()).toMatch(/vSphere.*data-db-\d-first/);
  });
});

it('restores into a recreated app of the same owner, and sees no changed template', () => {
  for (const it of app.snapshots.items)
    Object.assign(it, { appUid: 'earlier', takenAt: '2026-11-01T00:00:00Z' });
  app.snapshots.inherited = app.snapshots.items.map(it => it.uid);
  expect([restore().loss, risk('RestoredFilesChanged')]).toEqual([
    undefined,
    undefined,
  ]);
  app.snapshots.items[0].revision = 'db-other';
  expect(risk('RestoredFilesChanged')).toBeDefined();
});
