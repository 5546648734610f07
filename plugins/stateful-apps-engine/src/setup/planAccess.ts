import {
  matchesNamespace,
  namespaceEntryType,
  permissionsOf,
  SetupCredential,
  SetupGrantName,
  SetupPermission,
} from '../common';

/** The most namespaces that one run checks, per cluster and credential. */
export const MAX_NAMESPACES = 10;

/** A running pod of a Consul or web app. */
export interface SetupPod {
  name: string;
  scheme: string;
  port: number;
}

/** Where one cluster's credentials are meant to work. @internal */
export interface SetupScope {
  /** The watched namespaces. Absent if the whole cluster is watched. */
  watched?: readonly string[];
  /** `statefulApps.clusters[].namespaces`. */
  fallback: readonly string[];
  /** The names and patterns of each feature that is enabled in the cluster. */
  writes: Partial<Record<'create' | 'repair' | 'backup', readonly string[]>>;
  createNamespaces: boolean;
  /** Whether schedules take snapshots in the namespaces of `writes.repair`. */
  schedulesSnapshots?: boolean;
  kubeletStats: boolean;
  /** The Service of `usage.prometheus`. `name` is `scheme:name:port`. */
  prometheusService?: { namespace: string; name: string };
  /** The namespaces whose snapshots need an ACL token, which only port-forward can carry. */
  tokenNamespaces: readonly string[];
  /** The names and patterns of `chartSecretNamespaces`. */
  chartSecretNamespaces?: readonly string[];
  /** The namespaces that have Consul or web apps. */
  appNamespaces: readonly string[];
  podIn(namespace: string): SetupPod | undefined;
}

/** The access reviews of one grant, in one namespace or in the whole cluster. */
export interface SetupReview {
  grant: SetupGrantName;
  namespace?: string;
  /** Whether a denial is a failure, a warning or only worth a mention. */
  need: 'required' | 'recommended' | 'optional';
  permissions: SetupPermission[];
}

/** The access reviews of one credential. */
export interface SetupAccessPlan {
  reviews: SetupReview[];
  /** The namespaces that are reviewed. */
  namespaces: string[];
  /** The namespaces beyond the limit. */
  omitted: string[];
  /** The patterns that match no known namespace. */
  unmatched: string[];
}

/** The optional grants that the chart's Secrets depend on. Of `repair-checks`, they need only `get secrets`. */
const FOR_CHART_SECRETS: Partial<Record<SetupGrantName, SetupReview['need']>> =
  {
    'probe-connect': 'required',
    'backup-forward': 'required',
    'repair-checks': 'recommended',
  };

/** Decides which RBAC permissions of a credential to review, and where. @internal */
export function planSetupAccess(
  credential: SetupCredential,
  scope: SetupScope,
): SetupAccessPlan {
  const entries = entriesOf(credential, scope);
  const patterns = entries.filter(it => namespaceEntryType(it) === 'pattern');
  const all = [
    ...new Set([
      ...entries.filter(it => namespaceEntryType(it) === 'name'),
      ...scope.appNamespaces.filter(it => matchesNamespace(patterns, it)),
    ]),
  ];
  const namespaces = all.slice(0, MAX_NAMESPACES);
  return {
    reviews: grantsOf(credential, scope, namespaces).map(
      ([grant, need, namespace]) => ({
        grant,
        need:
          (namespace &&
            matchesNamespace(scope.chartSecretNamespaces ?? [], namespace) &&
            FOR_CHART_SECRETS[grant]) ||
          (isForSchedules(scope, grant, namespace) ? 'required' : need),
        namespace,
        permissions: permissionsOf(grant).map(permission =>
          grant === 'probe-prometheus'
            ? { ...permission, name: scope.prometheusService?.name }
            : forPod(
                permission,
                namespace ? scope.podIn(namespace) : undefined,
              ),
        ),
      }),
    ),
    namespaces,
    omitted: all.slice(MAX_NAMESPACES),
    unmatched: patterns.filter(
      pattern => !all.some(it => matchesNamespace([pattern], it)),
    ),
  };
}

function isForSchedules(
  { schedulesSnapshots, writes: { repair } }: SetupScope,
  grant: SetupGrantName,
  namespace: string | undefined,
): boolean {
  if (!schedulesSnapshots || !repair) return false;
  return (
    (grant === 'read-snapshots' || grant === 'repair-snapshots') &&
    (!namespace || matchesNamespace(repair, namespace))
  );
}

function entriesOf(
  credential: SetupCredential,
  scope: SetupScope,
): readonly string[] {
  if (credential === 'read') return scope.watched ?? scope.fallback;
  if (credential === 'probe') return scope.appNamespaces;
  return scope.writes[credential] ?? [];
}

/** Whether a namespace is shown only because the whole cluster is read. */
function isViewOnly(
  { watched = [], fallback, writes }: SetupScope,
  namespace: string,
): boolean {
  return ![watched, fallback, ...Object.values(writes)].some(it =>
    matchesNamespace(it ?? [], namespace),
  );
}

type Need = [SetupGrantName, SetupReview['need'], string?];

function grantsOf(
  credential: SetupCredential,
  scope: SetupScope,
  namespaces: string[],
): Need[] {
  const inEach = (required: SetupGrantName, ...optional: SetupGrantName[]) =>
    namespaces.flatMap((namespace): Need[] => [
      [required, 'required', namespace],
      ...optional.map((grant): Need => [grant, 'optional', namespace]),
    ]);
  const clusterWide = (grant: SetupGrantName, isUsed: boolean): Need[] =>
    isUsed ? [[grant, 'required']] : [];
  const prometheus: Need[] = scope.prometheusService
    ? [['probe-prometheus', 'required', scope.prometheusService.namespace]]
    : [];
  switch (credential) {
    case 'read': {
      const leases: Need = [
        'read-leases',
        scope.writes.repair ? 'required' : 'recommended',
        'kube-node-lease',
      ];
      if (!scope.watched && scope.fallback.length === 0) {
        return [
          ['read', 'required'],
          ['read-cluster', 'required'],
          ['read-inspect', 'optional'],
          ['read-snapshots', 'optional'],
          ['read-snapshot-classes', 'optional'],
          leases,
        ];
      }
      // A tenant of a shared cluster may be unable to get cluster-scoped access.
      return [
        ...inEach('read', 'read-inspect', 'read-snapshots'),
        ['read-cluster', 'recommended'],
        ['read-snapshot-classes', 'optional'],
        leases,
      ];
    }
    case 'probe':
      return [
        ...inEach('probe', 'probe-logs', 'probe-connect').map(
          ([grant, need, namespace]): Need => [
            grant,
            need === 'required' && isViewOnly(scope, namespace!)
              ? 'recommended'
              : need,
            namespace,
          ],
        ),
        ...clusterWide('probe-usage', scope.kubeletStats),
        ...prometheus,
      ];
    case 'create':
      return [
        ...inEach('create', 'create-preflight'),
        ...clusterWide('create-namespaces', scope.createNamespaces),
      ];
    case 'repair':
      // Only the volume operations need the optional grants.
      return [
        ...inEach(
          'repair',
          'repair-checks',
          'repair-storage',
          'repair-snapshots',
        ),
        ['repair-volumes', 'optional'],
      ];
    default:
      return namespaces.flatMap((namespace): Need[] => [
        ['backup', 'required', namespace],
        [
          'backup-forward',
          scope.tokenNamespaces.includes(namespace) ? 'required' : 'optional',
          namespace,
        ],
      ]);
  }
}

/** A role may limit a subresource to named pods, so the review names a pod. */
function forPod(
  permission: SetupPermission,
  pod: SetupPod | undefined,
): SetupPermission {
  const { resource, subresource } = permission;
  if (!pod || resource !== 'pods' || !subresource) return permission;
  const { scheme, name, port } = pod;
  return {
    ...permission,
    name: subresource === 'proxy' ? `${scheme}:${name}:${port}` : name,
  };
}
