import { loadFixture } from '../__fixtures__';
import { annotatedBy } from '../__testUtils__/annotatedBy';
import {
  annotated,
  budget,
  chartApp,
  LABELS,
  makeUnready,
  NO_PROBE,
  ON_DELETE,
  PEERS,
  refusalOf,
  service,
} from '../__testUtils__/chartApp';
import { summarizeApp } from '../common';
import { forecast } from '../forecast/forecast';
import { whyNotReplacePods } from '../operations/judge/vetAdvice';
import { planRepair } from '../operations/plan/planRepair';
import { advise, overviewOf } from '../recommendations/advise';
import { assessApp } from '../status/assessApp';

const RESTART = { repair: 'restart' };
const ROLL_OUT = { type: 'roll-out' };
const DRAIN = { type: 'drain-node', node: 'node-0' };
const ON_EMPTY_DIR = { claims: {}, emptyDirs: { data: '/data' } };
const TOGETHER = { replicas: 2, nodeOf: () => 0 };
const refusal = (inputs, request = RESTART) =>
  refusalOf(planRepair(inputs, request));
const adviceOn = (inputs, code) =>
  advise(inputs).items.find(it => it.reason === code);

describe('a refusal', () => {
  it.each([
    [
      { ...ON_EMPTY_DIR, image: 'redis' },
      /^The data that db-0 .* is in emptyDir data.*data-volumes=none/,
    ],
    [
      { others: [budget({ minAvailable: '51%' })] },
      /never allows a disruption \(minAvailable: 51% with 1 pod\)/,
    ],
    [
      {
        image: 'hashicorp/consul',
        container: { args: ['agent', '-server'] },
        others: [budget({ maxUnavailable: 0 })],
      },
      /never allows.*server.disruptionBudget.enabled/,
    ],
    [
      { replicas: 2, spec: { updateStrategy: { type: 'Recreate' } } },
      /Recreate is not supported.*single pods/,
    ],
    [
      {
        replicas: 2,
        spec: { updateStrategy: { rollingUpdate: { partition: 1 } } },
      },
      /^Partition 1.*single pods/,
    ],
  ])('of %j names its blocker and a way forward', (shape, text) => {
    expect(refusal(chartApp(shape))).toMatch(text);
  });

  it('ends with the annotation that it suggests', () => {
    expect(
      refusal(
        chartApp({
          ...ON_EMPTY_DIR,
          image: 'redis',
          metadata: annotated('data-volumes', 'none'),
        }),
      ),
    ).toBe('');
  });

  it('names only the replica whose PVC is Terminating, whatever the annotation says', () => {
    const inputs = chartApp({
      replicas: 2,
      emptyDirs: { tmp: '/tmp' },
      metadata: annotated('data-volumes', 'none'),
    });
    inputs.claims[1].deletionTimestamp = inputs.now;
    expect(refusal(inputs)).toMatch(/The data that db-1 had/);
    expect(refusal(inputs)).not.toContain('db-0');
    const rescue = { repair: 'rescue-claim', claim: 'data-db-1' };
    expect(refusal(inputs, rescue)).toBe('');
    inputs.persistentVolumes[1].volumeAttributesClassName = 'fast';
    expect(refusal(inputs, rescue)).toMatch(
      /volumeAttributesClassName .*\(fast\)/,
    );
  });

  it.each([
    ['an unknown app', chartApp],
    ['Consul', () => loadFixture('consul-persistent-healthy')],
  ])('protects a Terminating PVC of %s from a force-delete', (_, create) => {
    const inputs = create();
    const release = { repair: 'release-pod', ordinal: 0 };
    Object.assign(
      inputs.nodes.find(it => it.name === inputs.pods[0].nodeName),
      { ready: 'Unknown', readySince: '2026-01-01T00:00:00Z' },
    );
    inputs.statefulSet.annotations = annotatedBy(
      planRepair(inputs, release).guards[0].command,
      'ada',
    );
    inputs.claims[0].deletionTimestamp = inputs.now;
    expect(planRepair(inputs, release).loss.sentence).toMatch(
      /data on PVC data-\S+-0 is deleted/,
    );
    const volume = inputs.persistentVolumes.find(
      it => it.name === inputs.claims[0].volumeName,
    );
    delete volume.pinnedToNodes;
    expect(refusal(inputs, release)).toMatch(/Terminating.*Retain first/);
    volume.reclaimPolicy = 'Retain';
    expect(planRepair(inputs, release).loss.sentence).toMatch(
      /^PVC \S+ is deleted. Its data stays/,
    );
  });

  it('covers volumes that nothing expands', () => {
    const inputs = chartApp();
    const expand = { repair: 'expand-volumes', size: '2Gi' };
    expect(refusal(inputs, expand)).toBe('');
    const usage = [
      {
        podUid: 'db-0',
        volume: 'data',
        at: inputs.now,
        usedBytes: 1,
        capacityBytes: 2 ** 40,
      },
    ];
    expect(refusal({ ...inputs, usage }, expand)).toMatch(/shared disk/);
    inputs.persistentVolumes[0].source = 'nfs';
    expect(refusal(inputs, expand)).toMatch(/No driver expands the nfs volume/);
  });
});

it('restarts one pod at a time under OnDelete, an unready one first', () => {
  const inputs = chartApp({ replicas: 3, spec: ON_DELETE });
  makeUnready(inputs, 1);
  const steps = planRepair(inputs, RESTART).steps.map(
    ({ action }) => action.until ?? action.pods.map(it => it.pod).join(),
  );
  expect(steps).toEqual(['db-1', 'ready', 'db-2', 'ready', 'db-0', 'ready']);
});

describe('a forecast', () => {
  it.each([
    [
      { emptyDirs: { tmp: '/tmp' } },
      ROLL_OUT,
      'interrupted',
      /^db-0 is replaced. The app is down.*PVCs are kept.*tmp.*unknown\.$/,
    ],
    [
      { claims: {} },
      ROLL_OUT,
      'interrupted',
      /Files in the container are lost/,
    ],
    [ON_EMPTY_DIR, DRAIN, 'data-lost', /db-0 had on disk is lost/],
    [
      {},
      { type: 'scale', replicas: 0 },
      'reduced',
      /^No pods run: the app is down/,
    ],
    [
      {},
      DRAIN,
      'reduced',
      /^The app is down until node-0 is uncordoned.*only on node-0/,
    ],
    [
      { replicas: 2, others: [budget({ minAvailable: 2 })] },
      DRAIN,
      'blocked',
      /^The change is blocked. PodDisruptionBudget\/db never/,
    ],
    [
      { replicas: 3, container: NO_PROBE },
      ROLL_OUT,
      'at-risk',
      /all replicas may be down/,
    ],
    [
      { replicas: 3, env: PEERS },
      { type: 'scale', replicas: 1 },
      'at-risk',
      /1 of 3 ready, writes may stop/,
    ],
    [
      { replicas: 2, spec: { updateStrategy: { type: 'Recreate' } } },
      ROLL_OUT,
      'interrupted',
      /all at once.*The app is down/,
    ],
  ])('of %j and %j is %s', (shape, question, outcome, text) => {
    expect(forecast(chartApp(shape), question)).toMatchObject({
      outcome,
      sentence: expect.stringMatching(text),
    });
  });

  it('stops a rollout at the first pod that gets no node', () => {
    const inputs = chartApp({ replicas: 3 });
    inputs.nodes[1].unschedulable = true;
    expect(forecast(inputs, ROLL_OUT).steps.at(-1).sentence).toBe(
      'The rollout does not reach db-0 yet.',
    );
  });

  it('allows for Kubernetes replacing all unready servers at once', () => {
    const inputs = loadFixture('consul-no-volume');
    Object.assign(inputs.statefulSet, {
      podManagementPolicy: 'Parallel',
      minReadySeconds: 60,
    });
    makeUnready(inputs, 0, 1, 2);
    const { steps, notKnown } = forecast(inputs, ROLL_OUT);
    expect(steps[0].identities).toHaveLength(3);
    expect(notKnown.join()).toContain('1.37');
    expect(whyNotReplacePods(inputs, false)).toMatch(/1.37.*deleted at once/);
  });
});

describe('a recommendation', () => {
  it('reports data on an emptyDir, and a missing probe', () => {
    expect(adviceOn(chartApp(ON_EMPTY_DIR), 'NoPersistence').sentence).toMatch(
      /no persistent volume/,
    );
    expect(
      adviceOn(
        chartApp({ replicas: 2, container: NO_PROBE }),
        'NoReadinessProbe',
      ).remedy,
    ).toMatch(/minReadySeconds/);
    expect(advise(chartApp({ emptyDirs: { tmp: '/tmp' } })).items).toEqual([]);
  });

  it('requires anti-affinity only if every pod gets a node', () => {
    const inputs = chartApp({ ...TOGETHER, emptyDirs: { tmp: '/tmp' } });
    expect(adviceOn(inputs, 'NotKeptApart')).not.toHaveProperty('patch');
    for (const volume of inputs.persistentVolumes) delete volume.pinnedToNodes;
    expect(adviceOn(inputs, 'NotKeptApart').commands).toHaveLength(1);
    inputs.nodes.length = 1;
    expect(adviceOn(inputs, 'NotKeptApart').remedy).toMatch(
      /^No free node can run db-1/,
    );
  });

  it('recreates no Service that lacks a selector or maps ports', () => {
    const about = spec =>
      adviceOn(
        chartApp({ replicas: 2, others: [service('db', spec)] }),
        'ServiceNotHeadless',
      );
    expect(about({})).toBeUndefined();
    expect(
      about({ selector: LABELS, ports: [{ port: 80, targetPort: 8080 }] }),
    ).not.toHaveProperty('commands');
    expect(about({ selector: LABELS })).toHaveProperty('commands');
  });

  it('can be dismissed, which changes no status or precheck', () => {
    const metadata = annotated(
      'dismissed-recommendations',
      'nopersistence,\nNoSuchCode,no-backup',
    );
    metadata.annotations['meta.helm.sh/release-name'] = 'db';
    const inputs = chartApp({ ...ON_EMPTY_DIR, metadata });
    expect(advise(inputs)).toMatchObject({
      items: [
        { reason: 'NoPersistence', isDismissed: true },
        { reason: 'NoBackup', isDismissed: true },
        { reason: 'ManagedBySource' },
      ],
      annotationError: expect.stringContaining('NoSuchCode'),
    });
    expect(overviewOf(inputs).advice).toEqual({ high: 0, medium: 0, low: 0 });
    expect(assessApp(inputs, 1).verdict).toEqual(
      assessApp(chartApp(ON_EMPTY_DIR), 1).verdict,
    );
    expect(planRepair(inputs, RESTART).risks[0]).toMatchObject({
      code: 'EmptyDirCleared',
      isRequired: true,
    });
  });
});

describe('the status', () => {
  it('blames anti-affinity on the node of a local volume, and a rollback passes', () => {
    const inputs = chartApp(TOGETHER);
    inputs.statefulSet.separation.rules.push({
      by: 'podAntiAffinity',
      required: true,
      topologyKey: 'kubernetes.io/hostname',
    });
    inputs.statefulSet.status.updateRevision = 'db-b';
    const message =
      "1 node(s) didn't match pod anti-affinity rules, 2 node(s) didn't match PersistentVolume's node affinity.";
    Object.assign(inputs.pods[1], {
      revision: 'db-b',
      nodeName: undefined,
      phase: 'Pending',
      containers: [],
      conditions: [
        {
          type: 'PodScheduled',
          status: 'False',
          message,
          lastTransitionTime: '2026-01-01T00:00:00Z',
        },
      ],
    });
    const { sentence, next } = assessApp(inputs, 1).verdict;
    expect(sentence).toContain('anti-affinity does not allow it beside db-0');
    expect(next.requests).toEqual([{ repair: 'roll-back' }]);
    expect(refusal(inputs, { repair: 'roll-back' })).toBe('');
  });

  it.each([
    ['Sealed   true\n', 'Sealed true'],
    ['command "cli -u app s3cret" timed out', 'command … timed out'],
    [
      'Get "http://app:s3cret@db/ready?key=s3cret": EOF',
      'Get "http://…@db/ready?…": EOF',
    ],
    ['+ login s3cret', '+ …'],
    ['MYSQL_PWD=s3cret curl -u app:s3cret', 'MYSQL_PWD=… curl -u …'],
    ['app:s3cret@tcp(db)', '…@tcp(db)'],
  ])("quotes the probe's output %j", (output, quoted) => {
    const inputs = chartApp();
    makeUnready(inputs, 0);
    inputs.events = [
      {
        reason: 'Unhealthy',
        involved: { uid: 'db-0' },
        message: `Readiness probe failed: ${output}`,
      },
    ];
    const { verdict, identities } = assessApp(inputs, 1);
    expect(identities[0].probeOutput).toBe(`Readiness probe failed: ${quoted}`);
    expect(verdict.sentence).toBe('db-0: The pod is running but not ready.');
  });

  it('reports a deleted PersistentVolume, on which no plan relies', () => {
    const inputs = chartApp({ replicas: 2 });
    Object.assign(inputs.persistentVolumes[1], {
      deletionTimestamp: inputs.now,
      reclaimPolicy: 'Retain',
    });
    expect(assessApp(inputs, 1).verdict).toMatchObject({
      reason: 'VolumeTerminating',
      sentence: expect.stringContaining('disappears once PVC data-db-1'),
    });
    inputs.statefulSet.replicas = 1;
    inputs.pods.pop();
    expect(
      planRepair(inputs, { repair: 'delete-claim', claim: 'data-db-1' }).loss
        .sentence,
    ).toContain('deleted permanently');
  });

  it.each([
    ['a full PVC', 100, {}, 'needs-person', 100],
    [
      'an excluded PVC',
      100,
      { excluded_from_alerts: 'true' },
      'healthy',
      undefined,
    ],
    ['a block device', 0, {}, 'healthy', undefined],
  ])('measures %s', (_, usedBytes, labels, state, percent) => {
    const inputs = chartApp();
    inputs.claims[0].labels = labels;
    inputs.usage = [
      {
        podUid: 'db-0',
        volume: 'data',
        at: inputs.now,
        usedBytes,
        capacityBytes: 100,
        availableBytes: 0,
      },
    ];
    const summary = summarizeApp(assessApp(inputs, 1));
    expect([summary.state, summary.usedPercent]).toEqual([state, percent]);
  });
});
