/** A cluster credential, by what it is used for. @internal */
export type SetupCredential = 'read' | 'probe' | 'create' | 'repair' | 'backup';

/** A part of a role in docs/rbac that is checked as a whole. */
export type SetupGrantName =
  | 'read'
  | 'read-cluster'
  | 'read-leases'
  | 'read-inspect'
  | 'read-snapshots'
  | 'read-snapshot-classes'
  | 'read-cronjobs'
  | 'read-velero'
  | 'probe'
  | 'probe-logs'
  | 'probe-connect'
  | 'probe-usage'
  | 'probe-prometheus'
  | 'create'
  | 'create-namespaces'
  | 'create-preflight'
  | 'repair'
  | 'repair-checks'
  | 'repair-storage'
  | 'repair-snapshots'
  | 'repair-volumes'
  | 'backup'
  | 'backup-forward';

/** An RBAC permission, in the form of an access review. */
export interface SetupPermission {
  verb: string;
  group: string;
  resource: string;
  subresource?: string;
  name?: string;
}

export interface Grant {
  /** The manifest in docs/rbac. */
  file: string;
  kind: 'Role' | 'ClusterRole';
  role: string;
  /** Verbs, and resources as `resource.group/subresource`. */
  rules: Array<[verbs: string, resources: string]>;
}

const MANAGE = 'get list create patch delete';

/** What docs/rbac grants. `grants.test.ts` compares the two. */
export const GRANTS: Readonly<Record<SetupGrantName, Grant>> = {
  read: {
    file: 'read.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-read',
    rules: [
      ['list watch', 'statefulsets.apps controllerrevisions.apps'],
      ['list watch', 'pods services persistentvolumeclaims events'],
      ['list watch', 'endpointslices.discovery.k8s.io'],
      ['list watch', 'poddisruptionbudgets.policy'],
    ],
  },
  'read-cluster': {
    file: 'read.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-read',
    rules: [
      ['list watch', 'nodes persistentvolumes'],
      ['list watch', 'storageclasses.storage.k8s.io'],
      ['list watch', 'volumeattachments.storage.k8s.io'],
    ],
  },
  'read-snapshots': {
    file: 'read.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-read',
    rules: [['list watch', 'volumesnapshots.snapshot.storage.k8s.io']],
  },
  'read-snapshot-classes': {
    file: 'read.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-read',
    rules: [
      ['list watch', 'volumesnapshotclasses.snapshot.storage.k8s.io'],
      ['list watch', 'volumesnapshotcontents.snapshot.storage.k8s.io'],
    ],
  },
  'read-cronjobs': {
    file: 'read.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-read',
    rules: [['list watch', 'cronjobs.batch']],
  },
  'read-velero': {
    file: 'velero.yaml',
    kind: 'Role',
    role: 'stateful-apps-read-velero',
    rules: [
      [
        'list watch',
        'schedules.velero.io backups.velero.io backupstoragelocations.velero.io podvolumebackups.velero.io datauploads.velero.io',
      ],
    ],
  },
  'read-leases': {
    file: 'read.yaml',
    kind: 'Role',
    role: 'stateful-apps-read-leases',
    rules: [['get', 'leases.coordination.k8s.io']],
  },
  'read-inspect': {
    file: 'read.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-read-inspect',
    rules: [['get', 'pods']],
  },
  probe: {
    file: 'probe.yaml',
    kind: 'Role',
    role: 'stateful-apps-probe',
    rules: [['get', 'pods/proxy']],
  },
  'probe-logs': {
    file: 'probe.yaml',
    kind: 'Role',
    role: 'stateful-apps-probe',
    rules: [['get', 'pods/log']],
  },
  'probe-connect': {
    file: 'probe.yaml',
    kind: 'Role',
    role: 'stateful-apps-probe-connect',
    rules: [
      ['get create', 'pods/portforward'],
      ['get', 'pods'],
    ],
  },
  'probe-usage': {
    file: 'usage.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-probe-usage',
    rules: [['get', 'nodes/proxy']],
  },
  'probe-prometheus': {
    file: 'prometheus.yaml',
    kind: 'Role',
    role: 'stateful-apps-probe-prometheus',
    rules: [['get', 'services/proxy']],
  },
  create: {
    file: 'create.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-create',
    rules: [
      [MANAGE, 'statefulsets.apps services serviceaccounts configmaps secrets'],
      [MANAGE, 'poddisruptionbudgets.policy'],
      [MANAGE, 'roles.rbac.authorization.k8s.io'],
      [MANAGE, 'rolebindings.rbac.authorization.k8s.io'],
      ['get list', 'pods'],
      ['get list delete', 'persistentvolumeclaims'],
      ['get create', 'pods/exec'],
      ['get', 'namespaces'],
    ],
  },
  'create-namespaces': {
    file: 'create.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-create-namespaces',
    rules: [['create patch', 'namespaces']],
  },
  'create-preflight': {
    file: 'preflight.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-create-preflight',
    rules: [['create', 'pods persistentvolumeclaims']],
  },
  repair: {
    file: 'repair.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-repair',
    rules: [
      ['get create', 'pods/exec'],
      ['get create delete', 'pods'],
      ['create', 'pods/eviction'],
      ['get update', 'pods/proxy'],
      ['patch', 'services'],
      ['get create patch', 'leases.coordination.k8s.io'],
      ['get patch', 'statefulsets.apps'],
      ['get', 'controllerrevisions.apps'],
      ['delete', 'persistentvolumeclaims'],
    ],
  },
  'repair-storage': {
    file: 'repair.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-repair',
    rules: [
      ['get create patch', 'persistentvolumeclaims'],
      ['create delete', 'statefulsets.apps'],
    ],
  },
  'repair-snapshots': {
    file: 'repair.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-repair',
    rules: [['get create delete', 'volumesnapshots.snapshot.storage.k8s.io']],
  },
  'repair-volumes': {
    file: 'volumes.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-repair-volumes',
    rules: [['get patch', 'persistentvolumes']],
  },
  'repair-checks': {
    file: 'repair.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-repair',
    rules: [
      ['get', 'configmaps secrets'],
      ['list', 'horizontalpodautoscalers.autoscaling resourcequotas'],
    ],
  },
  backup: {
    file: 'backup.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-backup',
    rules: [['get', 'pods pods/proxy']],
  },
  'backup-forward': {
    file: 'backup.yaml',
    kind: 'ClusterRole',
    role: 'stateful-apps-backup',
    rules: [['get create', 'pods/portforward']],
  },
};

/** Each verb of a grant with each of its resources. */
export function permissionsOf(name: SetupGrantName): SetupPermission[] {
  return GRANTS[name].rules.flatMap(([verbs, resources]) =>
    resources.split(' ').flatMap(path => {
      const [qualified, subresource] = path.split('/');
      const [resource, ...group] = qualified.split('.');
      return verbs.split(' ').map(verb => ({
        verb,
        group: group.join('.'),
        resource,
        ...(subresource && { subresource }),
      }));
    }),
  );
}
