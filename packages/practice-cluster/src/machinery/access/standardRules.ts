import { PolicyRule } from './PolicyRule';

/** The users that every practice cluster has. */
export type StandardUser =
  'admin' | 'read' | 'probe' | 'create' | 'repair' | 'backup';

const READ = ['list', 'watch'];

/**
 * What every authenticated user may request, as in Kubernetes' default roles.
 */
const DISCOVERY: PolicyRule[] = [
  {
    verbs: ['get'],
    nonResourceURLs: [
      '/api',
      '/api/*',
      '/apis',
      '/apis/*',
      '/healthz',
      '/livez',
      '/openapi',
      '/openapi/*',
      '/readyz',
      '/version',
      '/version/',
    ],
  },
  {
    verbs: ['create'],
    apiGroups: ['authorization.k8s.io'],
    resources: ['selfsubjectaccessreviews', 'selfsubjectrulesreviews'],
  },
  {
    verbs: ['create'],
    apiGroups: ['authentication.k8s.io'],
    resources: ['selfsubjectreviews'],
  },
];

/**
 * What the Kubernetes plugin's tab reads by default, beyond this plugin's
 * needs.
 */
const KUBERNETES_TAB: PolicyRule[] = [
  { verbs: ['get'], apiGroups: [''], resources: ['pods/log'] },
  {
    verbs: ['list'],
    apiGroups: [''],
    resources: ['configmaps', 'limitranges', 'resourcequotas'],
  },
  {
    verbs: ['list'],
    apiGroups: ['apps'],
    resources: ['daemonsets', 'deployments', 'replicasets'],
  },
  {
    verbs: ['list'],
    apiGroups: ['autoscaling'],
    resources: ['horizontalpodautoscalers'],
  },
  { verbs: ['list'], apiGroups: ['batch'], resources: ['cronjobs', 'jobs'] },
  {
    verbs: ['list'],
    apiGroups: ['networking.k8s.io'],
    resources: ['ingresses'],
  },
];

/**
 * Namespaces in which apps may be created and repaired. `lab` does not exist at
 * first.
 */
const WRITABLE = ['course', 'lab'];
const MANAGE = ['get', 'list', 'create', 'patch', 'delete'];

/**
 * RBAC rules of the standard users. `read` has `docs/rbac/read.yaml`, plus what
 * the Kubernetes plugin's tab needs. `probe` has `docs/rbac/probe.yaml`, and
 * may query kubelets for disk usage. `create`, `repair` and `backup` have the
 * manifest of that name in two namespaces; `create` also has `preflight.yaml`
 * there, and may create namespaces, and `repair` also has `volumes.yaml`.
 * `admin` may do everything.
 */
export const STANDARD_RULES: Record<'discovery' | StandardUser, PolicyRule[]> =
  {
    discovery: DISCOVERY,
    admin: [
      { verbs: ['*'], apiGroups: ['*'], resources: ['*'] },
      { verbs: ['*'], nonResourceURLs: ['*'] },
    ],
    read: [
      ...DISCOVERY,
      ...KUBERNETES_TAB,
      // The Kubernetes plugin shows the YAML of a pod with this credential.
      { verbs: ['get'], apiGroups: [''], resources: ['pods'] },
      {
        verbs: READ,
        apiGroups: [''],
        resources: [
          'pods',
          'services',
          'persistentvolumeclaims',
          'persistentvolumes',
          'nodes',
          'events',
        ],
      },
      {
        verbs: READ,
        apiGroups: ['apps'],
        resources: ['statefulsets', 'controllerrevisions'],
      },
      {
        verbs: READ,
        apiGroups: ['discovery.k8s.io'],
        resources: ['endpointslices'],
      },
      {
        verbs: READ,
        apiGroups: ['storage.k8s.io'],
        resources: ['storageclasses', 'volumeattachments'],
      },
      {
        verbs: READ,
        apiGroups: ['policy'],
        resources: ['poddisruptionbudgets'],
      },
      { verbs: READ, apiGroups: ['batch'], resources: ['cronjobs'] },
      {
        verbs: READ,
        apiGroups: ['snapshot.storage.k8s.io'],
        resources: [
          'volumesnapshots',
          'volumesnapshotclasses',
          'volumesnapshotcontents',
        ],
      },
      ...inNamespaces(
        ['kube-node-lease'],
        [
          {
            verbs: ['get'],
            apiGroups: ['coordination.k8s.io'],
            resources: ['leases'],
          },
        ],
      ),
    ],
    probe: [
      ...DISCOVERY,
      {
        verbs: ['get'],
        apiGroups: [''],
        resources: ['pods', 'pods/proxy', 'pods/log', 'nodes/proxy'],
      },
      {
        verbs: ['get', 'create'],
        apiGroups: [''],
        resources: ['pods/portforward'],
      },
    ],
    create: [
      ...DISCOVERY,
      ...inNamespaces(WRITABLE, [
        {
          verbs: MANAGE,
          apiGroups: [''],
          resources: ['services', 'serviceaccounts', 'configmaps', 'secrets'],
        },
        { verbs: MANAGE, apiGroups: ['apps'], resources: ['statefulsets'] },
        {
          verbs: MANAGE,
          apiGroups: ['policy'],
          resources: ['poddisruptionbudgets'],
        },
        {
          verbs: MANAGE,
          apiGroups: ['rbac.authorization.k8s.io'],
          resources: ['roles', 'rolebindings'],
        },
        { verbs: ['get', 'list'], apiGroups: [''], resources: ['pods'] },
        {
          verbs: ['get', 'list', 'delete'],
          apiGroups: [''],
          resources: ['persistentvolumeclaims'],
        },
        { verbs: ['get', 'create'], apiGroups: [''], resources: ['pods/exec'] },
        { verbs: ['get'], apiGroups: [''], resources: ['namespaces'] },
        {
          verbs: ['create'],
          apiGroups: [''],
          resources: ['pods', 'persistentvolumeclaims'],
        },
      ]),
      {
        verbs: ['create', 'patch'],
        apiGroups: [''],
        resources: ['namespaces'],
      },
    ],
    repair: [
      ...DISCOVERY,
      ...inNamespaces(WRITABLE, [
        {
          verbs: ['get', 'create', 'delete'],
          apiGroups: [''],
          resources: ['pods'],
        },
        { verbs: ['get', 'create'], apiGroups: [''], resources: ['pods/exec'] },
        {
          verbs: ['get', 'update'],
          apiGroups: [''],
          resources: ['pods/proxy'],
        },
        { verbs: ['create'], apiGroups: [''], resources: ['pods/eviction'] },
        {
          verbs: ['get'],
          apiGroups: [''],
          resources: ['configmaps', 'secrets'],
        },
        { verbs: ['patch'], apiGroups: [''], resources: ['services'] },
        {
          verbs: ['get', 'create', 'delete'],
          apiGroups: ['snapshot.storage.k8s.io'],
          resources: ['volumesnapshots'],
        },
        {
          verbs: ['list'],
          apiGroups: ['autoscaling'],
          resources: ['horizontalpodautoscalers'],
        },
        { verbs: ['list'], apiGroups: [''], resources: ['resourcequotas'] },
        {
          verbs: ['get', 'create', 'patch', 'delete'],
          apiGroups: [''],
          resources: ['persistentvolumeclaims'],
        },
        {
          verbs: ['get', 'create', 'patch', 'delete'],
          apiGroups: ['apps'],
          resources: ['statefulsets'],
        },
        {
          verbs: ['get'],
          apiGroups: ['apps'],
          resources: ['controllerrevisions'],
        },
        {
          verbs: ['get', 'create', 'patch'],
          apiGroups: ['coordination.k8s.io'],
          resources: ['leases'],
        },
      ]),
      {
        verbs: ['get', 'patch'],
        apiGroups: [''],
        resources: ['persistentvolumes'],
      },
    ],
    backup: [
      ...DISCOVERY,
      ...inNamespaces(WRITABLE, [
        { verbs: ['get'], apiGroups: [''], resources: ['pods', 'pods/proxy'] },
        {
          verbs: ['get', 'create'],
          apiGroups: [''],
          resources: ['pods/portforward'],
        },
      ]),
    ],
  };

function inNamespaces(
  namespaces: string[],
  rules: readonly PolicyRule[],
): PolicyRule[] {
  return rules.map(rule => ({ ...rule, namespaces }));
}
