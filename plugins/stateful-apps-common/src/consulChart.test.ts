import { readFileSync } from 'fs';
import { join } from 'path';
import { loadFixture } from './__fixtures__';
import { AppObjects } from './advise/__testUtils__/AppObjects';
import { askedInputs } from './advise/__testUtils__/askedInputs';
import { advise } from './advise/advise';
import { assessApp } from './assess/assessApp';
import { chartAccessFix, consulAccessStep } from './assess/consul/chartAccess';
import { bootstrapTokenStep, rerunJobStep } from './assess/consul/helmChart';
import { approvedRun } from './repair/__testUtils__';
import {
  hideServer,
  onClaims,
  quorumLostInputs,
  withoutServer,
} from './repair/__testUtils__/quorumLostInputs';
import { nextMove } from './repair/nextMove';
import { planRestore } from './repair/operations/restore/planRestore';
import { planRepair } from './repair/planRepair';
import { planSetupAccess } from './setup/planAccess';

const VALUE = 'global.acls.bootstrapToken';
const UPGRADE =
  /helm upgrade mesh hashicorp\/consul -n \S+ --version <installed version> --reuse-values/;

function asChart(inputs, acl = true) {
  const set = inputs.statefulSet;
  set.labels = { chart: 'consul-helm' };
  set.annotations = { 'meta.helm.sh/release-name': 'mesh' };
  set.app.consul = {
    unread: [],
    joins: [],
    leaderProbes: [],
    env: {},
    ...set.app.consul,
    acl,
  };
  for (const { config } of inputs.probes.values()) if (config) config.acl = acl;
  return inputs;
}

const healthy = (acl?) =>
  asChart(loadFixture('consul-persistent-healthy'), acl);
const adviceOn = (inputs, reason) =>
  advise(inputs).items.find(it => it.reason === reason);
const restore = { repair: 'restore', backup: 'b1' };
const restorePlan = (inputs, more = {}) =>
  planRestore(
    inputs,
    { ...restore, ...more },
    {
      app: inputs.ref,
      createdAt: inputs.now,
      consul: { index: 40, version: '1.14.11' },
      counts: { authMethods: 1 },
    },
  );

describe('the bootstrapToken step', () => {
  it('is named by the status and the restore of servers without a token', () => {
    const inputs = asChart(loadFixture('consul-acl'));
    const { sentence } = assessApp(inputs, 1).verdict.next;
    for (const part of [
      VALUE,
      UPGRADE,
      'existing',
      'replaces the servers',
      '--chart-secrets',
      'consul-access.md',
    ])
      expect(sentence).toMatch(part);
    expect(JSON.stringify(restorePlan(inputs).guards)).toContain(VALUE);
    inputs.statefulSet.app.consul.hasBootstrapToken = true;
    expect(assessApp(inputs, 1).verdict.next.sentence).not.toContain(VALUE);
  });

  it('gives way to the permissions and the guide for another app', () => {
    expect(
      assessApp(loadFixture('consul-acl'), 1).verdict.next.sentence,
    ).toMatch(/operator:read, agent:read and node:read.*consul-access/);
  });

  it('is not the fix for another app, or for missing RBAC permissions', () => {
    expect(chartAccessFix(loadFixture('consul-acl'))).toBeUndefined();
    const inputs = asChart(loadFixture('consul-acl'));
    for (const { errors } of inputs.probes.values())
      for (const error of errors) error.kind = 'forbidden';
    expect(consulAccessStep({ inputs }).sentence).not.toContain(VALUE);
  });

  it('is not the fix for a revoked token', () => {
    const inputs = asChart(loadFixture('consul-acl'));
    for (const { errors } of inputs.probes.values())
      for (const error of errors) error.rejectedTokenSource = 'the entry';
    expect(assessApp(inputs, 1).verdict.next.sentence).not.toContain(VALUE);
  });

  const allEmpty = () => [0, 1, 2].reduce(hideServer, healthy());
  it.each([
    ['a leader', true, healthy],
    ['only empty servers', true, allEmpty],
    ['a missing server', false, () => withoutServer(allEmpty(), 0)],
    ['a survivor', false, () => asChart(quorumLostInputs())],
  ])('with %s is shown: %s', (_, isShown, load) => {
    const inputs = load();
    const obstacle = bootstrapTokenStep(inputs.statefulSet);
    inputs.recovery = {
      scenarios: [{ scenario: 'all-lost', outcome: 'blocked', obstacle }],
    };
    expect(chartAccessFix(inputs).includes(VALUE)).toBe(isShown);
    expect(adviceOn(inputs, 'RecoveryBlocked').remedy.includes(VALUE)).toBe(
      isShown,
    );
  });
});

describe("the chart's ACL Job", () => {
  it.each([
    [{ repair: 'quorum' }, true, () => asChart(onClaims(quorumLostInputs()))],
    [{ repair: 'refresh-volume', ordinal: 1 }, true, healthy],
    [{ repair: 'refresh-volume', ordinal: 1 }, false, () => healthy(false)],
    [{ repair: 'restart' }, false, healthy],
  ])('follows %j: %s', (request, isNamed, load) => {
    const { refusedBy, followUp } = planRepair(load(), request);
    expect(refusedBy).toBeUndefined();
    expect(UPGRADE.test(`${followUp}`)).toBe(isNamed);
  });

  it('is the one instruction after a whole restore', () => {
    const plan = restorePlan(healthy());
    const { why } = nextMove(
      {
        ...approvedRun(plan),
        request: restore,
        steps: plan.steps.map(() => ({ outcome: 'done', notes: [] })),
        changes: { warnings: [{ code: 'auth-methods' }] },
      },
      healthy(),
    );
    expect(why).toMatch(UPGRADE);
    expect(why).toMatch(/work is left.*Then restart the client agents/);
    expect(why + plan.loss.sentence).not.toContain('auth method');
    expect(restorePlan(healthy(), { prefix: 'a/' }).followUp).toBeUndefined();
  });

  it('is recommended for a replaced PVC, until that is dismissed or old', () => {
    const inputs = healthy();
    const advice = () => adviceOn(inputs, 'AgentTokenLost');
    const [claim] = inputs.claims;
    claim.creationTimestamp = inputs.now;
    inputs.statefulSet.creationTimestamp = '2020-01-01T00:00:00Z';
    expect(advice()).toBeUndefined();
    const on = data => ({ claimUids: { data } });
    inputs.history = [
      { ordinal: 0, at: inputs.now, from: on('old'), to: on(claim.uid) },
    ];
    expect(advice().remedy).toMatch(UPGRADE);
    for (const change of [
      { statefulSet: { ...inputs.statefulSet, labels: {} } },
      { claims: [{ ...claim, hasDataSource: true }] },
      { probes: new Map() },
    ])
      expect(
        adviceOn({ ...inputs, ...change }, 'AgentTokenLost'),
      ).toBeUndefined();
    claim.annotations = Object.fromEntries([
      advice().commands[0].split(' ').pop().split('='),
    ]);
    expect(advice()).toBeUndefined();
    Object.assign(claim, {
      annotations: {},
      creationTimestamp: '2021-01-01T00:00:00Z',
    });
    expect(advice()).toBeUndefined();
  });

  it('is left to a GitOps tool that renders the chart', () => {
    const set = healthy().statefulSet;
    set.labels['argocd.argoproj.io/instance'] = 'mesh';
    expect(rerunJobStep(set)).toContain('have Argo CD apply');
  });

  it('is left to Argo CD for its field manager, but not for a label', () => {
    const set = healthy().statefulSet;
    set.annotations = {};
    set.labels['app.kubernetes.io/instance'] = 'mesh';
    expect(rerunJobStep(set)).toContain('helm upgrade');
    set.fieldManagers = { argoCd: 'synced' };
    expect(rerunJobStep(set)).toContain('have Argo CD apply');
  });
});

it("names the chart's values, and passes a token", () => {
  const inputs = askedInputs('consul-k8s', {
    acl: true,
    minQuorum: 0,
    leavesOnTerminate: false,
  });
  inputs.backups = { isScheduled: false };
  delete inputs.statefulSet.app.consul.snapshotAgent;
  for (const [reason, where] of [
    ['MinQuorumZero', 'server.extraConfig'],
    ['DoesNotLeave', 'server.extraConfig'],
    ['ReadyBeforeVoting', 'post-renderer'],
    ['NoBackup', 'Helm keeps'],
  ])
    expect(adviceOn(inputs, reason).where).toContain(where);
  expect(adviceOn(inputs, 'MinQuorumZero').commands[0]).toMatch(
    /^echo "\$CONSUL_HTTP_TOKEN" \|/,
  );
});

it('lists no sources in a skipped check', () => {
  const { notChecked } = advise(AppObjects.load('consul-k8s').inputs());
  for (const reason of ['DoesNotLeave', 'MinQuorumZero'])
    expect(notChecked.find(it => it.reason === reason).why).toMatch(
      /set in configuration that the plugin does not read\.$/,
    );
});

it("requires port-forwarding where the chart's Secrets are used", () => {
  const { reviews } = planSetupAccess('probe', {
    writes: {},
    appNamespaces: ['mesh', 'shop'],
    chartSecretNamespaces: ['m*'],
    podIn: () => undefined,
  });
  expect(
    reviews.filter(it => it.grant === 'probe-connect').map(it => it.need),
  ).toEqual(['required', 'optional']);
});

it.each([
  ['README.md', /WAN links and ACL replication are not checked/],
  [
    'docs/consul-access.md',
    /^\d\. Set `global.acls.bootstrapToken`(.*\n+ )*.*extraLabels/m,
  ],
  [
    'docs/consul-access.md',
    /^1\. Create the token's Secret[^#]*replace its `ca`/m,
  ],
  ['docs/consul-access.md', /copy of that Secret outside the cluster/],
])('is described in %s: %s', (page, text) => {
  expect(readFileSync(join(__dirname, '../../..', page), 'utf8')).toMatch(text);
});
