import { ANNOTATION_FIELD_MANAGERS } from '@stateful-apps/backstage-plugin-common/internal';
import { planRepair, whyNotAdmitted } from '@stateful-apps/engine/operations';
import {
  loadFixture,
  quorumLostInputs,
  withSnapshots,
} from '@stateful-apps/engine/testUtils';
import { FakeAdmission } from '../__testUtils__/FakeAdmission';
import { ManualClock } from '../__testUtils__/ManualClock';
import { DryRunner } from './DryRunner';

const GI = 2 ** 30;
const WEB = 'web-two-identities';
const RESTART = { repair: 'restart-pod', ordinal: 1 };
const RESTORE = { repair: 'restore-volumes', snapshot: 'first' };
const ADD_STORAGE = { repair: 'add-storage', size: '1Gi' };
const FULL =
  'exceeded quota: pods, requested: pods=1, used: pods=3, limited: pods=3';
const WEBHOOK_DOWN = {
  reason: 'server-error',
  message:
    'Internal error occurred: failed calling webhook "policy.example.com"',
};

function open(fixture, request) {
  const inputs =
    fixture === 'outage' ? quorumLostInputs() : loadFixture(fixture);
  if (request === RESTORE) withSnapshots(inputs);
  Object.assign(inputs, {
    claimUsers: [],
    storage: { claims: [], available: [] },
  });
  const cluster = new FakeAdmission(inputs);
  const clock = new ManualClock(inputs.now);
  const runner = new DryRunner(cluster, clock);
  const plan = (isFresh = true) =>
    runner.addTo(planRepair(inputs, request), inputs, isFresh);
  return { inputs, cluster, clock, runner, plan };
}

const refusalOf = ({ guards }) =>
  guards.find(it => it.outcome !== 'pass')?.sentence;

it.each([
  [
    /create pods consul-rescue/,
    'outage',
    undefined,
    'Admitted',
    'creation of pod consul-rescue',
  ],
  [
    /create pods consul-\d/,
    'outage',
    undefined,
    'CanStart',
    'a new pod consul-',
  ],
  [
    /create persistentvolumeclaims/,
    'consul-persistent-healthy',
    { repair: 'refresh-volume', ordinal: 1 },
    'Admitted',
    'PVC template',
  ],
  [
    /create persistentvolumeclaims/,
    WEB,
    RESTORE,
    'Admitted',
    'statefulApps.defaultLabels',
  ],
  [
    /delete persistentvolumeclaims/,
    WEB,
    RESTORE,
    'Admitted',
    'deletion of PVC www-web-0',
  ],
  [/delete pods/, WEB, RESTORE, 'Admitted', 'deletion of pod web-0'],
  [
    /create .*-replaced-/,
    WEB,
    RESTORE,
    'Admitted',
    'creation of PVC www-web-0-replaced',
  ],
  [
    /create statefulsets/,
    'consul-no-volume',
    ADD_STORAGE,
    'Admitted',
    'creation of StatefulSet',
  ],
  [/evict/, WEB, RESTART, 'Admitted', 'eviction of pod web-1'],
  [
    /patch statefulsets/,
    WEB,
    { repair: 'scale', replicas: 3 },
    'Admitted',
    'change of StatefulSet web',
  ],
])(
  'a rule against %s refuses a plan for %s',
  async (rule, fixture, request, refusedBy, text) => {
    const { cluster, plan } = open(fixture, request);
    expect(refusalOf(await plan())).toBeUndefined();
    cluster.reject(rule);
    const refused = await plan();
    expect(refused.refusedBy).toBe(refusedBy);
    expect(refused.steps).toHaveLength(fixture === 'outage' ? 1 : 0);
    expect(refusalOf(refused)).toContain(text);
    expect(refusalOf(refused)).toContain('a rule denies it.');
  },
);

it.each([
  { reason: 'timeout', message: 'No response.' },
  {
    reason: 'forbidden',
    message: 'pods is forbidden: User "repair" cannot create resource "pods"',
  },
  {
    reason: 'invalid',
    message: 'admission webhook "old.example.com" does not support dry run',
  },
  WEBHOOK_DOWN,
])('a quorum repair goes ahead after: $message', async error => {
  const { cluster, plan } = open('outage');
  cluster.answer = () => ({ error });
  const { refusedBy, guards, notChecked } = await plan();
  expect(refusedBy).toBeUndefined();
  expect(guards.map(it => it.guard)).not.toContain('Admitted');
  expect(notChecked.join()).toContain(error.message);
});

it.each([
  [FULL, undefined],
  ['unable to validate against any security context constraint', 'CanStart'],
  ['violates PodSecurity "restricted:latest": privileged', 'CanStart'],
  ['maximum memory usage per Container is 512Mi, but limit is 1Gi', 'CanStart'],
  ['error looking up service account system:serviceaccount:a:b', 'CanStart'],
])(
  "a replica's pod that is rejected with “%s” is refused by %s",
  async (cause, refusedBy) => {
    const { cluster, plan } = open(WEB, RESTART);
    cluster.reject(/create pods/, cause);
    expect((await plan()).refusedBy).toBe(refusedBy);
  },
);

const cpuQuota = each =>
  `exceeded quota: cpu, requested: requests.cpu=${each}, used: requests.cpu=300m, limited: requests.cpu=300m`;

it.each([
  [{ repair: 'restart' }, cpuQuota('150m'), undefined],
  [{ repair: 'restart' }, cpuQuota('200m'), 'CanStart'],
  [{ repair: 'scale', replicas: 3 }, FULL, 'CanStart'],
  [RESTART, FULL.replace('limited: pods=3', 'limited: pods=0'), 'CanStart'],
])('%j under “%s” is refused by %s', async (request, cause, refusedBy) => {
  const { cluster, plan } = open(WEB, request);
  cluster.reject(/create pods/, cause);
  expect((await plan()).refusedBy).toBe(refusedBy);
});

it('refuses a rescue pod for which the quota has no room', async () => {
  const { cluster, plan } = open('outage');
  cluster.reject(/create pods/, FULL);
  expect(refusalOf(await plan())).toMatch(/consul-rescue.*Raise the quota/);
});

it('names who needs the SCC that a rescue pod lacks', async () => {
  const { cluster, plan } = open('outage');
  cluster.reject(
    /create pods consul-rescue/,
    'unable to validate against any security context constraint',
  );
  expect(refusalOf(await plan())).toMatch(/repair ServiceAccount the SCC/);
});

it('makes a rule against orphans a required risk', async () => {
  const { cluster, plan } = open('consul-no-volume', ADD_STORAGE);
  const error = { reason: 'invalid', message: 'denied request: no owner' };
  cluster.answer = ({ body }) =>
    body?.kind === 'Pod' && !body.metadata.ownerReferences ? { error } : {};
  expect((await plan()).risks).toMatchObject([
    { code: 'WriteMayBeRejected', isRequired: true },
  ]);
});

it.each([WEBHOOK_DOWN, { reason: 'timeout', message: 'No response.' }])(
  'deletes no StatefulSet after: $message',
  async error => {
    const { cluster, inputs, runner, plan } = open(
      'consul-no-volume',
      ADD_STORAGE,
    );
    const approved = await plan();
    const step = approved.steps.findIndex(
      it => it.action.type === 'recreate-set',
    );
    cluster.answer = it => (it.resource === 'statefulsets' ? { error } : {});
    expect(
      whyNotAdmitted(
        approved,
        step,
        inputs,
        await runner.ask(inputs, { steps: approved.steps }),
      ),
    ).toContain(error.message);
  },
);

it('deletes no server for a rebuild while a webhook rejects new pods', async () => {
  const { cluster, inputs, runner, plan } = open('outage');
  cluster.answer = () => ({ error: WEBHOOK_DOWN });
  const approved = await plan();
  const dryRuns = await runner.ask(inputs, {
    steps: approved.steps,
    isRecovery: true,
  });
  expect(whyNotAdmitted(approved, 0, inputs, dryRuns)).toContain(
    WEBHOOK_DOWN.message,
  );
});

it('only retains the volume if a rescue could not finish', async () => {
  const { cluster, inputs, plan } = open(WEB, {
    repair: 'rescue-claim',
    claim: 'www-web-1',
  });
  inputs.claims[1].deletionTimestamp = inputs.now;
  cluster.reject(/create persistentvolumeclaims/);
  const { steps, why } = await plan();
  expect(steps.map(it => it.action.type)).toEqual(['reserve-volume']);
  expect(why).toContain('a rule denies it');
});

it('asks about the pod of the new template, and about its larger share of a quota', async () => {
  const { cluster, inputs, runner } = open(WEB);
  const template = {
    spec: {
      containers: [
        { name: 'larger', resources: { limits: { memory: '2Gi' } } },
      ],
    },
  };
  const [{ name: pod, uid: podUid }] = inputs.pods;
  const actions = [
    { type: 'apply-settings', settings: {} },
    { type: 'delete-pods', pods: [{ pod, podUid }] },
  ];
  const plan = { steps: actions.map(action => ({ action })) };
  cluster.quotas = [
    { name: 'memory', resource: 'limits.memory', used: 9 * GI, hard: 9 * GI },
  ];
  const dryRuns = await runner.ask(
    { ...inputs, change: { update: { template } } },
    plan,
  );
  expect(whyNotAdmitted(plan, 0, inputs, dryRuns)).toContain('at least 10Gi');
  expect(cluster.sent.filter(it => it.verb === 'create')).toMatchObject([
    { body: template },
  ]);
});

it('adds up the growth of all PVCs, if it may list quotas', async () => {
  const { cluster, inputs, plan } = open(WEB, {
    repair: 'expand-volumes',
    size: '2Gi',
  });
  for (const each of inputs.storageClasses) each.allowVolumeExpansion = true;
  for (const each of inputs.persistentVolumes) each.source = 'csi';
  for (const each of inputs.claims) each.requestedBytes = GI;
  cluster.quotas = [
    { name: 'disks', resource: 'requests.storage', used: 2 * GI, hard: 3 * GI },
  ];
  expect(refusalOf(await plan())).toMatch(/disks .* at least 4Gi/);
  cluster.quotas[0].hard = 4 * GI;
  expect(refusalOf(await plan())).toBeUndefined();
  cluster.quotas = undefined;
  expect((await plan()).notChecked.join()).toContain('ResourceQuotas');
});

it.each([
  [GI / 4, ['MemoryReduced']],
  [GI, []],
])(
  'a new pod with %d of 1 Gi has the risks %j',
  async (memoryLimitBytes, codes) => {
    const { cluster, inputs, plan } = open(WEB, RESTART);
    const running = inputs.pods[1].containers.at(-1);
    running.memoryLimitBytes = GI;
    cluster.answer = () => ({
      containers: [{ name: running.name, memoryLimitBytes }],
    });
    expect(((await plan()).risks ?? []).map(it => it.code)).toEqual(codes);
  },
);

it('holds a run for a lower memory limit, unless the run has set that limit', async () => {
  const { cluster, inputs, runner, plan } = open(WEB, RESTART);
  const approved = await plan();
  cluster.answer = () => ({ memoryLimitBytes: GI });
  const dryRuns = await runner.ask(inputs, { steps: approved.steps });
  expect(whyNotAdmitted(approved, 0, inputs, dryRuns)).toContain(
    'lower memory limit',
  );
  expect(whyNotAdmitted(approved, 0, inputs, dryRuns, true)).toBeUndefined();
});

it.each([
  [GI / 4, [expect.stringMatching(/pod \S+ from 1024Mi to 256Mi/)]],
  [GI, []],
])(
  "compares the pod's own limit of 1 Gi with %d",
  async (memoryLimitBytes, risks) => {
    const { cluster, inputs, plan } = open(WEB, RESTART);
    inputs.pods[1].memoryLimitBytes = GI;
    cluster.answer = () => ({ memoryLimitBytes });
    expect(((await plan()).risks ?? []).map(it => it.sentence)).toEqual(risks);
  },
);

it('asks once in 30 s for an open plan, and again at its approval', async () => {
  const { cluster, clock, plan } = open(WEB, RESTART);
  await Promise.all([plan(false), plan(false)]);
  const asked = () => cluster.sent.filter(it => it.verb === 'evict').length;
  await clock.advance(29_000);
  await plan(false);
  expect(asked()).toBe(1);
  await plan(true);
  expect(asked()).toBe(2);
  await clock.advance(30_000);
  await plan(false);
  expect(asked()).toBe(3);
});

it('dry-runs the annotation that records the managers of a borrowed field', async () => {
  const { cluster, inputs, runner } = open(WEB);
  const fieldsV1 = { 'f:spec': { 'f:updateStrategy': { 'f:type': {} } } };
  const set = await cluster.getObject({ resource: 'statefulsets' });
  set.metadata.managedFields = [{ manager: 'helm', fieldsV1 }];
  cluster.getObject = async () => set;
  const steps = [
    { action: { type: 'set-strategy', saved: { type: 'RollingUpdate' } } },
    { action: { type: 'hold-clients', services: ['clients'] } },
  ];
  await runner.ask(inputs, { steps });
  expect(
    cluster.sent.flatMap(
      it => it.body.metadata?.annotations[ANNOTATION_FIELD_MANAGERS] ?? [],
    ),
  ).toEqual([JSON.stringify(set.metadata.managedFields), '[]']);
});

it('mentions the untried writes of a rollback only in the passed precheck', async () => {
  const { guards, notChecked = [] } = await open(
    'consul-no-volume',
    ADD_STORAGE,
  ).plan();
  expect(notChecked.join()).not.toContain('deletion of PVC');
  expect(guards.find(it => it.guard === 'Admitted')).toMatchObject({
    outcome: 'pass',
    sentence: expect.stringContaining('rollback: the deletion of PVC'),
  });
});

it('lists what a rollback changes, without values that may be secret', async () => {
  const { inputs, cluster, plan } = open(WEB, { repair: 'roll-back' });
  const [current] = inputs.controllerRevisions;
  inputs.controllerRevisions.push({ ...current, name: 'earlier', revision: 0 });
  const env = (name, value) => ({ name, value });
  const set = await cluster.getObject({ resource: 'statefulsets' });
  const [now] = set.spec.template.spec.containers;
  Object.assign(now, {
    env: [env('SAME', 'secret-1'), env('PASSWORD', 'secret-2')],
    args: ['--token=secret-3'],
  });
  const then = {
    args: ['--token=secret-4'],
    env: [env('SAME', 'secret-1'), env('PASSWORD', 'secret-5')],
    image: now.image,
    name: now.name,
  };
  const template = { ...set.spec.template, spec: { containers: [then] } };
  cluster.getObject = async ({ resource }) =>
    resource === 'statefulsets' ? set : { data: { spec: { template } } };
  const [{ diff }] = (await plan()).changes;
  expect(diff.map(it => it.replace(/ +/, ' ').replaceAll(/['"]/g, ''))).toEqual(
    [
      ' spec:',
      ' template:',
      ' spec:',
      ' containers:',
      ` - name: ${now.name}`,
      '- args: <set>',
      '+ args: <changed>',
      ' env:',
      ' - name: PASSWORD',
      '- value: <set>',
      '+ value: <changed>',
      '- resources:',
      '- limits:',
      '- memory: 1Gi',
    ],
  );
});
