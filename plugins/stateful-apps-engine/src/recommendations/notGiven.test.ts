import { AdviceReason } from '../common';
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
  required,
  spread,
  service,
  all,
} = change;

const NOT_FOUND: Array<[AdviceReason, string, Change]> = [
  [
    'ManagedBySource',
    'labels that any tool may set',
    meta('labels', {
      'app.kubernetes.io/managed-by': 'stateful-apps',
      'app.kubernetes.io/instance': 'consul',
    }),
  ],
  ['NoPersistence', 'a PVC per replica', () => {}],
  [
    'NoPersistence',
    'a directory of the only node that the pods select',
    set => {
      podOf(set).nodeName = 'node-1';
      delete set.spec.volumeClaimTemplates;
      podOf(set).volumes = [{ name: 'data', hostPath: { path: '/mnt/a' } }];
    },
  ],
  ...(
    [
      ['livenessProbe', exec('consul', 'members')],
      [
        'livenessProbe',
        exec('consul', 'operator', 'raft', 'list-peers', '-stale'),
      ],
      ['livenessProbe', { httpGet: { path: '/v1/status/leader', port: 8500 } }],
      ['startupProbe', { httpGet: { path: '/v1/kv/a?stale', port: 8500 } }],
      ['readinessProbe', exec('consul', 'operator', 'raft', 'list-peers')],
    ] as const
  ).map(([name, asks]): (typeof NOT_FOUND)[number] => [
    'LeaderProbeKillsSurvivors',
    `${name} by ${JSON.stringify(asks)}`,
    probe(name, asks),
  ]),
  ['BootstrapExpectUnlikeReplicas', 'as many', servers(5)],
  [
    'BootstrapExpectUnlikeReplicas',
    'a set that is scaled to zero',
    set => {
      set.spec.replicas = 0;
    },
  ],
  ['JoinsOtherNamespace', 'a variable', () => {}],
  ['JoinsOtherNamespace', 'its own', join('provider=k8s namespace="course"')],
  ['JoinsOtherNamespace', 'names', join('consul-0.consul.other.svc')],
  ['JoinsOtherNamespace', 'another cloud', join('provider=aws tag_key=a')],
  [
    'JoinsOtherNamespace',
    'default, where it runs',
    all(join('provider=k8s label_selector="app=consul"'), (_, objects) =>
      objects.forEach(({ metadata }) => {
        metadata.namespace = 'default';
      }),
    ),
  ],
  ['EvenServers', 'one', servers(1)],
  ['EvenServers', 'five', servers(5)],
  [
    'NotKeptApart',
    'zones',
    required({
      labelSelector: OWN,
      topologyKey: 'topology.kubernetes.io/zone',
    }),
  ],
  [
    'NotKeptApart',
    'a rule among others',
    required(
      { labelSelector: { matchLabels: { app: 'x' } }, topologyKey: HOST },
      {
        labelSelector: {
          matchExpressions: [
            { key: 'app', operator: 'In', values: ['consul', 'x'] },
          ],
        },
        topologyKey: HOST,
      },
    ),
  ],
  [
    'NotKeptApart',
    'a strict spread',
    spread({ maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' }),
  ],
  [
    'NotKeptApart',
    'a single pod',
    all(servers(1), set => delete podOf(set).affinity),
  ],
  ['LeaveCannotWork', 'neither access control nor TLS', () => {}],
  [
    'LeaveCannotWork',
    'a token from a file, and an address',
    all(
      args(ACL, HTTPS),
      env(
        { name: 'CONSUL_HTTP_TOKEN_FILE', value: '/token' },
        { name: 'CONSUL_HTTP_ADDR', value: 'https://127.0.0.1:8501' },
      ),
    ),
  ],
  [
    'LeaveCannotWork',
    'env from elsewhere, which may hold them',
    all(args(ACL, HTTPS), set => {
      consulOf(set).envFrom = [{ secretRef: { name: 'consul' } }];
    }),
  ],
  [
    'LeaveCannotWork',
    'leave_on_terminate in addition',
    args(ACL, '-hcl=leave_on_terminate = true'),
  ],
  ['DoesNotLeave', 'a hook', () => {}],
  [
    'DoesNotLeave',
    'leave_on_terminate',
    set => {
      delete consulOf(set).lifecycle;
      consulOf(set).args.push('-hcl=leave_on_terminate = true');
    },
  ],
  [
    'DoesNotLeave',
    'a single server',
    all(servers(1), set => delete consulOf(set).lifecycle),
  ],
  [
    'LeaveCutShort',
    'time enough',
    set => {
      podOf(set).terminationGracePeriodSeconds = 15;
    },
  ],
  ['LeaveCutShort', 'no leave', set => delete consulOf(set).lifecycle],
  [
    'NoDisruptionBudget',
    'a budget',
    (_, objects) =>
      objects.push({
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudget',
        metadata: { name: 'consul' },
        spec: { minAvailable: 2, selector: OWN },
      }),
  ],
  ['NoDisruptionBudget', 'a single pod', servers(1)],
  ['MinQuorumZero', 'two', args('-hcl=autopilot { min_quorum = 2 }')],
  [
    'MinQuorumZero',
    'two, in configuration in env',
    env({
      name: 'CONSUL_LOCAL_CONFIG',
      value: '{"autopilot":{"min_quorum":2}}',
    }),
  ],
  ['MinQuorumZero', 'a single server', servers(1)],
  ['ServiceNotHeadless', 'headless', service({ clusterIP: 'None' })],
  ['ServiceNotHeadless', 'no Service', (_, objects) => objects.shift()],
];

describe('advice', () => {
  it.each(NOT_FOUND)('%s is not reported for %s', (reason, _, what) => {
    const { items, notChecked } = advise(COURSE.with(what).inputs());
    const reasons = [...items, ...notChecked].map(each => each.reason);
    expect(reasons).not.toContain(reason);
  });

  it.each<[AdviceReason, string, Change]>([
    ['MinQuorumZero', 'a file', args('-config-file=/etc/a.json')],
    [
      'MinQuorumZero',
      'the entry point’s directory',
      set =>
        consulOf(set).volumeMounts.push({
          name: 'a',
          mountPath: '/consul/config',
        }),
    ],
    [
      'MinQuorumZero',
      'configuration from a Secret',
      env({ name: 'CONSUL_LOCAL_CONFIG', valueFrom: { secretKeyRef: {} } }),
    ],
    ['LeaveCannotWork', 'a file', args('-config-file=/etc/a.json')],
    [
      'BootstrapExpectUnlikeReplicas',
      'nothing that is read',
      set => consulOf(set).args.splice(1, 1),
    ],
  ])('%s is skipped with %s', (reason, _, what) => {
    const { items, notChecked } = advise(COURSE.with(what).inputs());
    expect(items.map(each => each.reason)).not.toContain(reason);
    expect(notChecked.map(each => each.reason)).toContain(reason);
  });

  it.each<[AdviceReason, string]>([
    ['NoDisruptionBudget', 'poddisruptionbudgets'],
    ['ServiceNotHeadless', 'services'],
  ])('%s is skipped if listing %s is forbidden', (reason, resource) => {
    const inputs = COURSE.inputs();
    inputs.freshness = inputs.freshness.map(each =>
      each.resource === resource
        ? { ...each, state: 'forbidden', missingVerb: 'list' }
        : each,
    );
    const { items, notChecked } = advise(inputs);
    expect(items.map(each => each.reason)).not.toContain(reason);
    expect(notChecked).toContainEqual({
      reason,
      why: expect.stringMatching(`cannot list ${resource}`),
    });
  });
});
