/** An app that is configured to have a specific status. */
export interface Condition {
  /**
   * The status reason that the plugin's API must report. Also names the
   * StatefulSet.
   */
  mode: string;
  /** The deadline in seconds, after the app is created or loses its pod. */
  within: number;
  /**
   * Other reasons that are acceptable before it, besides those of every new
   * app.
   */
  may?: readonly string[];
  /** Overrides for the StatefulSet's spec. */
  spec?: object;
  /** Overrides for the pod spec. */
  pod?: object;
  /** Overrides for the main container. */
  container?: object;
  /** Whether an unrelated pod already has the name of the app's pod. */
  isNameTaken?: boolean;
  /** Ordinal of a pod to lose once the app is healthy. */
  loses?: number;
}

const HTML = { name: 'html', mountPath: '/usr/share/nginx/html' };

const claim = (spec: object = {}) => ({
  volumeClaimTemplates: [
    {
      metadata: { name: HTML.name },
      spec: {
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '100Mi' } },
        ...spec,
      },
    },
  ],
});

const consul = (...args: string[]) => ({
  image: 'hashicorp/consul:1.22',
  args: [
    ...['agent', '-server', '-client=0.0.0.0', '-data-dir=/consul/data'],
    ...args,
  ],
  env: [
    {
      name: 'NAMESPACE',
      valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } },
    },
  ],
});

/**
 * Statuses that need only a manifest and a minute or two. Each deadline is a
 * measured time plus a margin. Failures of healthy apps are in
 * {@link SCENARIOS}.
 */
export const CONDITIONS: readonly Condition[] = [
  { mode: 'ScaledToZero', within: 5, spec: { replicas: 0 } },
  {
    mode: 'ImagePullBackOff',
    within: 15,
    container: { image: 'example/none-such' },
  },
  {
    mode: 'CrashLoopBackOff',
    within: 20,
    container: { image: 'busybox', command: ['sh', '-c', 'exit 3'] },
  },
  {
    mode: 'ContainerFails',
    within: 15,
    container: { envFrom: [{ configMapRef: { name: 'none-such' } }] },
  },
  { mode: 'PodNotCreated', within: 5, isNameTaken: true },
  {
    mode: 'PendingByAntiAffinity',
    // The status waits a minute, because a node may become free or be added.
    within: 75,
    spec: { replicas: 4, podManagementPolicy: 'Parallel' },
    pod: {
      affinity: {
        podAntiAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [
            {
              topologyKey: 'kubernetes.io/hostname',
              labelSelector: { matchLabels: { app: 'pendingbyantiaffinity' } },
            },
          ],
        },
      },
    },
  },
  {
    mode: 'Unschedulable',
    within: 75,
    container: { resources: { requests: { cpu: '900' } } },
  },
  {
    mode: 'VolumeUnavailable',
    within: 10,
    spec: claim({ storageClassName: 'none-such' }),
    container: { volumeMounts: [HTML] },
  },
  {
    mode: 'EmptyVolume',
    within: 20,
    // The missing page is detected before its cause.
    may: ['MissingIndex'],
    spec: claim(),
    container: { volumeMounts: [HTML] },
  },
  {
    mode: 'SamePage',
    within: 30,
    spec: { replicas: 2, ...claim() },
    pod: {
      initContainers: [
        {
          name: 'page',
          image: 'busybox',
          command: ['sh', '-c', 'echo the same > /html/index.html'],
          volumeMounts: [{ ...HTML, mountPath: '/html' }],
        },
      ],
    },
    container: { volumeMounts: [HTML] },
  },
  {
    mode: 'MissingIndex',
    within: 20,
    container: {
      command: ['sh', '-c'],
      args: [
        'rm /usr/share/nginx/html/index.html; exec nginx -g "daemon off;"',
      ],
    },
  },
  {
    mode: 'GhostPeer',
    // The leader would have removed it within a minute and a half.
    within: 130,
    // Start in order: a server that first finds only itself stops looking for
    // others.
    spec: { replicas: 3 },
    container: consul(
      '-bootstrap-expect=3',
      ...[0, 1, 2].map(
        ordinal =>
          `-retry-join=ghostpeer-${ordinal}.ghostpeer.$(NAMESPACE).svc.cluster.local`,
      ),
      '-hcl=autopilot { cleanup_dead_servers = false }',
    ),
    loses: 1,
  },
  {
    mode: 'BootstrapExpectUnmet',
    within: 20,
    container: consul('-bootstrap-expect=3'),
  },
  {
    mode: 'TwoLeaders',
    within: 30,
    // Until both servers report that they are the leader.
    may: ['ViewsDisagree'],
    spec: { replicas: 2, podManagementPolicy: 'Parallel' },
    container: consul('-bootstrap-expect=1'),
  },
  {
    mode: 'AccessPrevented',
    within: 40,
    // These apply until a response reveals the cause.
    may: ['MemberUnknown', 'QuorumUnknown'],
    container: consul(
      '-bootstrap-expect=1',
      '-hcl=acl { enabled = true default_policy = "deny" }',
    ),
  },
  {
    // Created last, because it has a leader and is healthy ten seconds later.
    mode: 'Forming',
    within: 5,
    container: consul('-bootstrap-expect=1'),
  },
];
