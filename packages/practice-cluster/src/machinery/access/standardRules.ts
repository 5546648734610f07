import type { StandardUser } from '../../PracticeCluster';
import { PolicyRule } from './PolicyRule';

const READ = ['list', 'watch'];

/** What every known user may ask, as in Kubernetes' own roles. */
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

/** What plugin-kubernetes' own tab reads by default, besides what ours needs. */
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

/** Where apps may be made and repaired; `lab` is not there at first. */
const WRITABLE = ['course', 'lab'];
const MANAGE = ['get', 'list', 'create', 'patch', 'delete'];

/**
 * Rules of the users that a practice cluster starts with. `read` has the
 * rights of `docs/rbac/read.yaml`, and those that plugin-kubernetes' own tab
 * needs; `probe` has those of `docs/rbac/probe.yaml`, and may ask kubelets for
 * disk use; `create` has the rights of `docs/rbac/create.yaml` in two
 * namespaces, and may make namespaces; `repair` has those of
 * `docs/rbac/repair.yaml` and `backup` those of `docs/rbac/backup.yaml`, in the
 * same ones; `admin` may do everything.
 *
 * @public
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
      // plugin-kubernetes shows the YAML of a pod with this credential.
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
        { verbs: ['patch'], apiGroups: [''], resources: ['services'] },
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
