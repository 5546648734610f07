import { AdviceReason } from '../common';
import { adviceOn } from './__testUtils__/adviceOn';
import { AppObjects } from './__testUtils__/AppObjects';
import { change } from './__testUtils__/change';
import { advise } from './advise';

type Change = Parameters<AppObjects['with']>[0];

const COURSE = AppObjects.load('course-3');
const {
  HOST,
  OWN,
  ACL,
  HTTPS,
  podOf,
  consulOf,
  args,
  env,
  servers,
  join,
  probe,
  exec,
  meta,
  antiAffinity,
  required,
  spread,
  emptyDir,
  service,
  all,
} = change;

/** Manifest changes, with the reason and text that each must produce. */
const FOUND: Array<[AdviceReason, string, Change, RegExp]> = [
  [
    'ManagedBySource',
    'Argo CD, by annotation',
    meta('annotations', {
      'argocd.argoproj.io/tracking-id': 'shop:apps/StatefulSet:course/consul',
    }),
    /Argo CD’s Application shop/,
  ],
  [
    'ManagedBySource',
    'Argo CD, by label',
    meta('labels', { 'argocd.argoproj.io/instance': 'shop' }),
    /Argo CD’s Application shop/,
  ],
  [
    'ManagedBySource',
    'a Kustomization of Flux',
    meta('labels', {
      'kustomize.toolkit.fluxcd.io/name': 'apps',
      'kustomize.toolkit.fluxcd.io/namespace': 'flux-system',
    }),
    /Flux’s source flux-system\/apps/,
  ],
  [
    'ManagedBySource',
    'a HelmRelease of Flux, rather than Helm itself',
    all(
      meta('labels', { 'helm.toolkit.fluxcd.io/name': 'consul' }),
      meta('annotations', { 'meta.helm.sh/release-name': 'other' }),
    ),
    /Flux’s source consul/,
  ],
  [
    'ManagedBySource',
    'Helm',
    meta('annotations', { 'meta.helm.sh/release-name': 'consul' }),
    /Helm’s release consul/,
  ],
  ['NoPersistence', 'an emptyDir', emptyDir, /ephemeral volume \(emptyDir\)/],
  [
    'NoPersistence',
    'a mount beside the data',
    set => {
      consulOf(set).volumeMounts[0].mountPath = '/consul/database';
      delete set.spec.volumeClaimTemplates;
      podOf(set).volumes = [{ name: 'data', configMap: { name: 'data' } }];
    },
    /\/consul\/data is not on a volume/,
  ],
  [
    'NoPersistence',
    'one server',
    all(emptyDir, servers(1)),
    /its node loses all data/,
  ],
  [
    'LeaderProbeKillsSurvivors',
    'liveness by a command',
    probe('livenessProbe', exec('consul', 'operator', 'raft', 'list-peers')),
    /livenessProbe uses consul operator raft list-peers/,
  ],
  [
    'LeaderProbeKillsSurvivors',
    'liveness by a script',
    probe('livenessProbe', exec('sh', '-c', '/bin/consul kv get up || exit 1')),
    /uses consul kv get,/,
  ],
  [
    'LeaderProbeKillsSurvivors',
    'a leader looked for by a script',
    probe(
      'livenessProbe',
      exec('sh', '-c', 'curl -s localhost:8500/v1/status/leader | grep 8300'),
    ),
    /status\/leader with grep/,
  ],
  [
    'LeaderProbeKillsSurvivors',
    'start-up over HTTP',
    probe('startupProbe', { httpGet: { path: '/v1/health/node/a', port: 1 } }),
    /startupProbe uses GET \/v1\/health/,
  ],
  [
    'BootstrapExpectUnlikeReplicas',
    'fewer servers',
    set => {
      consulOf(set).args[1] = '-bootstrap-expect=5';
    },
    /waits for 5 servers .* has 3/,
  ],
  [
    'BootstrapExpectUnlikeReplicas',
    'more servers, and the number as a separate argument',
    set => {
      set.spec.replicas = 5;
      consulOf(set).args.splice(1, 1, '--bootstrap-expect', '3');
    },
    /waits for 3 servers .* has 5/,
  ],
  [
    'JoinsOtherNamespace',
    'no namespace',
    join('provider=k8s label_selector="app=consul"'),
    /in namespace course, but retry-join searches default/,
  ],
  [
    'JoinsOtherNamespace',
    'another namespace',
    join('provider=k8s namespace=staging label_selector="app=consul"'),
    /retry-join searches staging/,
  ],
  [
    'EvenServers',
    'two',
    // With three servers, autopilot could remove one.
    all(servers(2), args('-hcl=autopilot { min_quorum = 2 }')),
    /tolerate the failure of 0 servers/,
  ],
  ['EvenServers', 'four', servers(4), /tolerate the failure of 1 server,/],
  ['NotKeptApart', 'nothing', set => delete podOf(set).affinity, /Nothing/],
  [
    'NotKeptApart',
    'a preference',
    antiAffinity({
      preferredDuringSchedulingIgnoredDuringExecution: [
        {
          weight: 1,
          podAffinityTerm: { labelSelector: OWN, topologyKey: HOST },
        },
      ],
    }),
    /only if possible/,
  ],
  [
    'NotKeptApart',
    'a rule about other pods, which stays',
    required({
      labelSelector: { matchLabels: { app: 'other' } },
      topologyKey: HOST,
    }),
    /Nothing/,
  ],
  [
    'NotKeptApart',
    'a rule about another namespace',
    required({ labelSelector: OWN, topologyKey: HOST, namespaces: ['a'] }),
    /Nothing/,
  ],
  [
    'NotKeptApart',
    'a spread that may be broken',
    spread({ maxSkew: 1, whenUnsatisfiable: 'ScheduleAnyway' }),
    /topologySpreadConstraints, not required/,
  ],
  [
    'NotKeptApart',
    'a spread that lets two share a node',
    spread({ maxSkew: 2, whenUnsatisfiable: 'DoNotSchedule' }),
    /topologySpreadConstraints, not required/,
  ],
  ['LeaveCannotWork', 'no token', args(ACL), /no token\./],
  ['LeaveCannotWork', 'no address', args(HTTPS), /HTTPS only/],
  [
    'LeaveCannotWork',
    'an address that is not https, and no token',
    all(
      args(ACL, HTTPS),
      env({ name: 'CONSUL_HTTP_ADDR', value: 'http://127.0.0.1:8501' }),
    ),
    /no token, and Consul listens on HTTPS only/,
  ],
  [
    'DoesNotLeave',
    'no hook',
    set => delete consulOf(set).lifecycle,
    /shut down without leaving/,
  ],
  ['LeaveCutShort', 'the course’s 10 s', () => {}, /grace period is 10 s/],
  [
    'LeaveCutShort',
    'leave_on_terminate',
    set => {
      delete consulOf(set).lifecycle;
      consulOf(set).args.push('-hcl=leave_on_terminate = true');
    },
    /grace period is 10 s/,
  ],
  [
    'NoDisruptionBudget',
    'one of other pods',
    (_, objects) =>
      objects.push({
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudget',
        metadata: { name: 'other' },
        spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'x' } } },
      }),
    /No PodDisruptionBudget covers/,
  ],
  ['MinQuorumZero', 'nothing set', () => {}, /Consul’s default/],
  [
    'MinQuorumZero',
    'zero set',
    args('-hcl=autopilot { min_quorum = 0 }'),
    /min_quorum 0\./,
  ],
  ['NoBackup', 'no backups', () => {}, /Backups are not enabled/],
  ['ServiceNotHeadless', 'an address', () => {}, /consul is not headless/],
  [
    'ServiceNotHeadless',
    'clients from outside',
    service({ type: 'NodePort' }),
    /not headless/,
  ],
];

describe('advice', () => {
  it.each(FOUND)('%s is reported for %s', (reason, _, what, text) => {
    const app = COURSE.with(what);
    const item = adviceOn(app, reason)!;
    expect(`${item?.sentence} ${item?.risk}`).toMatch(text);
    expect(item.evidence.length).toBeGreaterThan(0);
    if (!item.patch) return;
    const before = advise(app.inputs()).items.map(each => each.reason);
    const after = advise(app.patched(item.patch).inputs());
    expect(after.items.map(each => each.reason)).toEqual(
      before.filter(each => each !== reason),
    );
  });
});
