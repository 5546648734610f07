import { readFileSync } from 'fs';
import { join } from 'path';
import { loadFixture } from '../__fixtures__';
import { detectApp } from '../common';
import { approvedRun } from '../operations/__testUtils__';
import {
  hideServer,
  onClaims,
  quorumLostInputs,
  withoutServer,
} from '../operations/__testUtils__/quorumLostInputs';
import { planRepair } from '../operations/plan/planRepair';
import { planRestore } from '../operations/planners/restore/planRestore';
import { nextMove } from '../operations/run/nextMove';
import { partitionInSource } from '../operations/steps/writes/inSource';
import { AppObjects } from '../recommendations/__testUtils__/AppObjects';
import { askedInputs } from '../recommendations/__testUtils__/askedInputs';
import { advise } from '../recommendations/advise';
import { planSetupAccess } from '../setup/planAccess';
import { assessApp } from '../status/assessApp';
import {
  chartAccessFix,
  consulAccessStep,
  EMPTY_CLUSTER_FIX,
  emptyClusterFix,
} from '../status/consul/chartAccess';
import { bootstrapTokenStep, rerunJobStep } from '../status/consul/helmChart';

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
    const obstacle = EMPTY_CLUSTER_FIX;
    inputs.recovery = {
      scenarios: [{ scenario: 'all-lost', outcome: 'blocked', obstacle }],
    };
    expect(chartAccessFix(inputs).includes(VALUE)).toBe(isShown);
    expect(adviceOn(inputs, 'RecoveryBlocked').remedy.includes(VALUE)).toBe(
      isShown,
    );
  });

  it('holds every server by a partition, and ends at 0 with the Job', () => {
    const inputs = healthy();
    inputs.statefulSet.partition = 1;
    expect(emptyClusterFix(inputs)).toMatch(
      /<key>,server.updatePartition=3`.* by 1 at a time.*voters.*ACL Job at 0/,
    );
    inputs.statefulSet.labels['argocd.argoproj.io/instance'] = 'mesh';
    expect(emptyClusterFix(inputs)).toMatch(
      /have Argo CD apply.*updatePartition=3.* by 1 at a time/,
    );
  });

  it('is not paced for empty servers, and ends a partition that would hold them', () => {
    const inputs = allEmpty();
    expect(emptyClusterFix(inputs)).toContain('<key> --no-hooks`');
    inputs.statefulSet.partition = 3;
    expect(emptyClusterFix(inputs)).toContain('updatePartition=0 --no-hooks`');
  });

  it('continues while the partition still holds the servers', () => {
    const held = inputs => {
      const set = inputs.statefulSet;
      set.app.consul.hasBootstrapToken = true;
      set.partition = 3;
      set.status.updateRevision = 'next';
      return chartAccessFix(inputs);
    };
    expect(held(healthy())).toMatch(/is set, but partition 3.*so lower server/);
    expect(held(allEmpty())).toContain(
      '--reuse-values --set server.updatePartition=0 --no-hooks`',
    );
    expect(held(asChart(quorumLostInputs()))).toMatch(/^Do not replace/);
  });

  it('is paced in a recovery check, whose obstacle keeps its other sentences', () => {
    const inputs = healthy();
    const obstacle = `Before. ${EMPTY_CLUSTER_FIX} After.`;
    inputs.recovery = {
      scenarios: [{ scenario: 'all-lost', outcome: 'blocked', obstacle }],
    };
    expect(JSON.stringify(adviceOn(inputs, 'RecoveryBlocked'))).toContain(
      JSON.stringify(`${emptyClusterFix(inputs)} After.`).slice(1, -1),
    );
  });
});

describe('a chart whose token is in no Secret', () => {
  const VAULT = { 'vault.hashicorp.com/agent-inject': 'true' };
  const REPLICATED = { env: [{ name: 'ACL_REPLICATION_TOKEN' }] };
  const rendered = (inputs, annotations, container) => {
    const { consul } = detectApp({
      metadata: { annotations },
      spec: {
        containers: [
          { name: 'consul', image: 'hashicorp/consul:1.14', ...container },
        ],
      },
    });
    inputs.statefulSet.app.consul = consul;
    return asChart(inputs);
  };
  const fromVault = file => ({
    command: [
      'sh',
      '-ec',
      `exec consul agent -config-file=/vault/secrets/${file}-token-config.hcl`,
    ],
  });

  it.each([
    ['Vault', VAULT, fromVault('bootstrap'), 'token from Vault'],
    ['a replication token', {}, REPLICATED, 'primary datacenter'],
    ['both', VAULT, fromVault('replication'), 'primary datacenter'],
  ])('keeps its values with %s', (_, annotations, container, token) => {
    const denied = rendered(loadFixture('consul-acl'), annotations, container);
    for (const text of [
      assessApp(denied, 1).verdict.next.sentence,
      restorePlan(denied)
        .guards.map(it => it.sentence)
        .join(),
      bootstrapTokenStep(denied.statefulSet, { areAllEmpty: true }),
      emptyClusterFix(rendered(quorumLostInputs(), annotations, container)),
    ]) {
      expect(text).toMatch(new RegExp(`${token}.*#use-an-entry-instead`));
      expect(text).not.toMatch(/helm upgrade|--chart-secrets/);
    }
  });

  it('is not one that has the variable, or that disables the injector', () => {
    const fix = (annotations, env) =>
      chartAccessFix(rendered(loadFixture('consul-acl'), annotations, { env }));
    expect(fix(VAULT, [{ name: 'ACL_BOOTSTRAP_TOKEN' }])).toMatch(
      "can use the chart's Secrets",
    );
    expect(fix({ 'vault.hashicorp.com/agent-inject': 'false' }, [])).toMatch(
      UPGRADE,
    );
  });

  it('needs no Job for a new PVC if the replication token is the agent token', () => {
    const inputs = healthy();
    inputs.statefulSet.app.consul.hasReplicationToken = true;
    const plan = planRepair(inputs, { repair: 'refresh-volume', ordinal: 1 });
    expect(plan.refusedBy).toBeUndefined();
    expect(`${plan.followUp}`).not.toContain('ACL Job');
  });
});

describe("the chart's ACL Job", () => {
  it('is not rerun with the old count after a scale-up', () => {
    const plan = planRepair(healthy(), { repair: 'scale', replicas: 5 });
    expect(`${plan.followUp}`).toMatch(/server.replicas to 5.*one-at-a-time/);
    expect(`${plan.followUp}`).not.toContain('--reuse-values');
  });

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

  it('needs partition 0, which must not release a held rollout', () => {
    const set = healthy().statefulSet;
    expect(rerunJobStep(set)).toMatch(
      /Job consul-persistent-acl-init.*--reuse-values`/,
    );
    set.partition = 3;
    expect(rerunJobStep(set)).toContain('--set server.updatePartition=0`');
    for (const held of [{ updateRevision: 'next' }, { updatedReplicas: 2 }]) {
      const step = rerunJobStep({ ...set, status: { ...set.status, ...held } });
      expect(step).toMatch(/by 1 at a time.*ACL Job at 0/);
      expect(step).not.toContain('helm upgrade');
    }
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
  for (const reason of ['DoesNotLeave', 'ReadyBeforeVoting'])
    expect(adviceOn(inputs, reason).where).toContain('one-at-a-time');
  expect(adviceOn(inputs, 'MinQuorumZero').commands[0]).toMatch(
    /^echo "\$CONSUL_HTTP_TOKEN" \|/,
  );
});

it('ends the partition of an upgrade by its value, because --reuse-values keeps an omitted one', () => {
  expect(
    partitionInSource(
      { type: 'RollingUpdate', rollingUpdate: { partition: 3 } },
      { set: healthy().statefulSet },
    ),
  ).toContain('server.updatePartition to 0');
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
  ['docs/support.md', /WAN links and ACL replication are not checked/],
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
  expect(readFileSync(join(__dirname, '../../../..', page), 'utf8')).toMatch(
    text,
  );
});
