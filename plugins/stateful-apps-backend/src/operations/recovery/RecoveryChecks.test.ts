import { mockServices } from '@backstage/backend-test-utils';
import { forecast } from '@stateful-apps/engine/forecast';
import { planRecoveries } from '@stateful-apps/engine/operations';
import { advise } from '@stateful-apps/engine/recommendations';
import {
  assessApp,
  loadFixture,
  withSnapshots,
} from '@stateful-apps/engine/testUtils';
import { setImmediate } from 'node:timers/promises';
import { FakeAdmission } from '../../__testUtils__/FakeAdmission';
import { ManualClock } from '../../__testUtils__/ManualClock';
import { AppLookup } from '../../status/AppLookup';
import { AppStore } from '../../status/AppStore';
import { DryRunner } from '../DryRunner';
import { RecoveryChecks } from './RecoveryChecks';
import { RecoveryResults } from './RecoveryResults';

const HOUR = 3_600_000;

function open(inputs = loadFixture('consul-no-volume'), settings = {}) {
  const { ref } = inputs;
  inputs.backups = {
    isScheduled: true,
    status: { state: 'ok', lastAt: inputs.now },
  };
  const clock = new ManualClock(inputs.now);
  const store = new AppStore(clock);
  const results = new RecoveryResults(store);
  const cluster = Object.assign(new FakeAdmission(inputs), {
    checkPodStart: async () => undefined,
  });
  const inputsOf = () => ({ ...inputs, recovery: results.of(ref) });
  const see = () => store.put(assessApp(inputs, 1), inputs.statefulSet);
  see();
  const checks = new RecoveryChecks({
    ...{ clock, store, results, repairGateway: cluster },
    settings: {
      clusters: new Map([[ref.cluster, [ref.namespace]]]),
      ...settings,
    },
    apps: new AppLookup({ store, inputs: { inputsOf } }),
    backups: { freeBytes: async () => 2 ** 20 },
    facts: { addTo: async known => known },
    dryRunner: new DryRunner(cluster, clock, ['named']),
    logger: mockServices.logger.mock(),
  });
  return {
    ...{ inputs, inputsOf, cluster, checks, store, see },
    advice: () =>
      advise(inputsOf()).items.filter(it => it.reason === 'RecoveryBlocked'),
    async outcomes() {
      await clock.advance(3_000);
      return (await checks.run(ref)).check?.scenarios.map(it => it.outcome);
    },
    async asksWithin(ms) {
      await clock.advance(ms);
      await setImmediate();
      return cluster.sent.splice(0).length > 0;
    },
  };
}

it('reports a rejected rescue pod until the rule is lifted', async () => {
  const app = open();
  app.cluster.reject(/create pods consul-rescue/);
  expect(await app.outcomes()).toEqual(['blocked', 'passed']);
  expect(app.advice()).toMatchObject([
    { severity: 'high', remedy: expect.stringContaining('a rule denies it') },
  ]);
  app.cluster.answer = () => ({
    error: { reason: 'timeout', message: 'No response.' },
  });
  expect(await app.outcomes()).toEqual(['blocked', 'not-checked']);
  app.cluster.answer = () => ({});
  expect(await app.outcomes()).toEqual(['passed', 'passed']);
  expect(app.advice()).toEqual([]);
});

it('lets a forecast know that no pod would return', async () => {
  const app = open(loadFixture('consul-persistent-healthy'));
  const ask = () =>
    forecast(app.inputsOf(), { type: 'delete-pods', ordinals: [1] });
  expect(ask().outcome).not.toBe('at-risk');
  app.cluster.reject(/create pods/);
  expect(await app.outcomes()).toEqual(['blocked', 'blocked']);
  expect(app.advice()).toHaveLength(1);
  expect(ask()).toMatchObject({
    outcome: 'at-risk',
    sentence: expect.stringContaining('a rule denies it'),
  });
});

it.each([
  'Bare pods are not permitted. Use a Deployment or a StatefulSet.',
  "The container is privileged. Requested by user: 'system:serviceaccount:a:b'.",
])('warns that a recovery may be blocked after “%s”', async text => {
  const app = open(withSnapshots(loadFixture('web-two-identities')));
  app.cluster.deny(/create pods web-\d/, text);
  expect(await app.outcomes()).toEqual(['not-checked']);
  const warning = {
    sentence: expect.stringContaining('may block the restore'),
    risk: expect.stringContaining('may not return'),
    remedy: expect.stringContaining(text),
  };
  expect(app.advice()).toMatchObject([warning]);
  expect(
    forecast(app.inputsOf(), { type: 'delete-pods', ordinals: [1] }).sentence,
  ).toContain('A new pod may not start');
  app.cluster.answer = () => ({
    error: { reason: 'timeout', message: 'No response.' },
  });
  expect(await app.outcomes()).toEqual(['not-checked']);
  expect(app.advice()).toMatchObject([{ sentence: warning.sentence }]);
  app.cluster.deny(/create pods web-\d/, text, 'named');
  expect(await app.outcomes()).toEqual(['passed']);
  expect(app.inputsOf().recovery.scenarios[0].notChecked[0]).toContain(text);
  expect(app.advice()).toEqual([]);
});

it("reports a rebuild as blocked if a policy rejects the servers' pods", async () => {
  const app = open();
  app.cluster.deny(/create pods consul-\d/);
  expect(await app.outcomes()).toEqual(['blocked', 'not-checked']);
  expect(app.advice()[0].remedy).not.toContain('PVCs');
});

it.each([/create pods consul-rescue/, /patch services/])(
  'recommends PVCs under a rule against %s, which their repair does not meet',
  async rule => {
    const bare = open();
    bare.cluster.deny(rule);
    expect(await bare.outcomes()).toEqual(['blocked', 'passed']);
    expect(bare.advice()[0].remedy).toContain('Move Consul onto PVCs');
    const onClaims = open(loadFixture('consul-persistent-healthy'));
    onClaims.cluster.deny(rule);
    expect(await onClaims.outcomes()).toEqual(['passed', 'passed']);
  },
);

it('checks the restore of snapshots, with its RBAC permissions', async () => {
  const app = open(withSnapshots(loadFixture('web-two-identities')));
  expect(await app.outcomes()).toEqual(['passed']);
  app.cluster.forbidden = ['patch persistentvolumes'];
  expect(await app.outcomes()).toEqual(['blocked']);
  expect(app.advice()[0].remedy).toContain('cannot patch persistentvolumes');
});

it('does not pass the loss of all servers without a backup', async () => {
  const app = open();
  app.inputs.backups.status = { state: 'none' };
  expect(await app.outcomes()).toEqual(['passed', 'not-checked']);
});

it('takes a cordon for no obstacle', async () => {
  const app = open();
  app.inputs.nodes[0].unschedulable = true;
  expect(await app.outcomes()).toEqual(['passed', 'passed']);
});

it('reports a bootstrap-expect that blocks a repair, also beside its recommendation', () => {
  const { inputs } = open();
  inputs.statefulSet.app.bootstrapExpect = 5;
  const obstacle = (...advised) => planRecoveries(inputs, advised)[0].obstacle;
  expect(obstacle()).toContain('bootstrap-expect is 5');
  expect(obstacle('BootstrapExpectUnlikeReplicas')).toBe(obstacle());
});

it('forgets the result of a deleted app', async () => {
  const app = open();
  await app.outcomes();
  app.store.remove(app.inputs.ref, 'Deleted.');
  expect(app.inputsOf().recovery).toBeUndefined();
});

it('checks at first, daily, after a change, and soon again if blocked', async () => {
  const app = open();
  void app.checks.runUnattended(new AbortController().signal);
  expect(await app.asksWithin(5_000)).toBe(true);
  expect(await app.asksWithin(23 * HOUR)).toBe(false);
  expect(await app.asksWithin(HOUR + 5_000)).toBe(true);
  app.cluster.reject(/create pods/);
  app.inputs.statefulSet.status.observedGeneration = ++app.inputs.statefulSet
    .generation;
  app.see();
  expect(await app.asksWithin(5_000)).toBe(true);
  expect(await app.asksWithin(60_000)).toBe(false);
  expect(await app.asksWithin(600_000)).toBe(true);
});

it.each([
  ['config disables it', 'consul-no-volume', { recoveryChecks: false }, true],
  ['repairs are disabled', 'consul-no-volume', { clusters: new Map() }, false],
  ['the app is unhealthy', 'consul-quorum-lost', {}, false],
  ['the app has no snapshot', 'web-two-identities', {}, false],
])(
  'sends nothing unattended if %s',
  async (_, fixture, settings, runsOnDemand) => {
    const app = open(loadFixture(fixture), settings);
    void app.checks.runUnattended(new AbortController().signal);
    expect(await app.asksWithin(60_000)).toBe(false);
    expect(Boolean(await app.outcomes())).toBe(runsOnDemand);
  },
);

it.each([
  [{ isConfigured: true }, 'passed'],
  [{ isConfigured: false, isInitial: true }, 'blocked'],
  [{ isInitial: true }, 'not-checked'],
  [{ isInitial: false }, 'not-checked'],
])('rates a total loss with the token %j as %s', async (token, outcome) => {
  const app = open(loadFixture('consul-persistent-healthy'));
  app.inputs.statefulSet.labels.chart = 'consul-helm';
  const stdout = JSON.stringify({ token: { accessorId: 'a', ...token } });
  app.cluster.run = async () => ({ exitCode: 0, stdout, stderr: '' });
  expect(await app.outcomes()).toEqual(['passed', outcome]);
  expect(
    JSON.stringify(app.advice()).includes('global.acls.bootstrapToken'),
  ).toBe(outcome === 'blocked');
});

it.each([
  [600, 'on its data volume'],
  [2000, "Backstage's database"],
])('finds that a quorum repair has no room for %d KiB', async (used, where) => {
  const app = open(loadFixture('consul-persistent-healthy'));
  app.cluster.run = async (_, { command }) => ({
    exitCode: 0,
    stdout:
      command === 'read-disk'
        ? `/dev/sda 9 9 500 80% /data\n${used} /data`
        : '{}',
  });
  expect(await app.outcomes()).toEqual(['blocked', 'passed']);
  expect(app.advice()[0].remedy).toContain(where);
});

it('checks other clusters while a check hangs', async () => {
  const inputs = loadFixture('consul-no-volume');
  const { cluster, namespace } = inputs.ref;
  const clusters = new Map([cluster, 'other'].map(it => [it, [namespace]]));
  const app = open(inputs, { clusters });
  for (const change of [{ name: 'second' }, { cluster: 'other' }]) {
    const ref = { ...inputs.ref, ...change };
    app.store.put({ ...assessApp(inputs, 1), ref }, inputs.statefulSet);
  }
  const run = jest
    .spyOn(app.checks, 'run')
    .mockReturnValue(new Promise(() => {}));
  void app.checks.runUnattended(new AbortController().signal);
  await app.asksWithin(60_000);
  expect(run.mock.calls.map(([ref]) => ref.cluster)).toEqual([
    cluster,
    'other',
  ]);
});
