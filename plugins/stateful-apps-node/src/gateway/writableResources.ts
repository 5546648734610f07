import { WritableResource } from './Gateway';

/** An operation that creating or deleting an app can perform on a resource. @public */
export type WritableResourceVerb = 'get' | 'list' | 'apply' | 'delete';

/** A writable resource's API group, version, kind and allowed verbs. @public */
export interface WritableResourceDefinition {
  name: WritableResource;
  kind: string;
  /** `''` for the core group. */
  group: string;
  version: string;
  namespaced: boolean;
  verbs: readonly WritableResourceVerb[];
}

const ALL: readonly WritableResourceVerb[] = ['get', 'list', 'apply', 'delete'];

/**
 * The resources of {@link CreateGateway}. A namespace is never deleted, because
 * it can contain other objects. Kubernetes creates the PVCs. Pods are listed to
 * find unrelated pods that have a new app's label.
 *
 * @public
 */
export const WRITABLE_RESOURCES: Readonly<
  Record<WritableResource, WritableResourceDefinition>
> = {
  namespaces: {
    name: 'namespaces',
    kind: 'Namespace',
    group: '',
    version: 'v1',
    namespaced: false,
    verbs: ['get', 'apply'],
  },
  serviceaccounts: {
    name: 'serviceaccounts',
    kind: 'ServiceAccount',
    group: '',
    version: 'v1',
    namespaced: true,
    verbs: ALL,
  },
  roles: {
    name: 'roles',
    kind: 'Role',
    group: 'rbac.authorization.k8s.io',
    version: 'v1',
    namespaced: true,
    verbs: ALL,
  },
  rolebindings: {
    name: 'rolebindings',
    kind: 'RoleBinding',
    group: 'rbac.authorization.k8s.io',
    version: 'v1',
    namespaced: true,
    verbs: ALL,
  },
  secrets: {
    name: 'secrets',
    kind: 'Secret',
    group: '',
    version: 'v1',
    namespaced: true,
    verbs: ALL,
  },
  configmaps: {
    name: 'configmaps',
    kind: 'ConfigMap',
    group: '',
    version: 'v1',
    namespaced: true,
    verbs: ALL,
  },
  services: {
    name: 'services',
    kind: 'Service',
    group: '',
    version: 'v1',
    namespaced: true,
    verbs: ALL,
  },
  poddisruptionbudgets: {
    name: 'poddisruptionbudgets',
    kind: 'PodDisruptionBudget',
    group: 'policy',
    version: 'v1',
    namespaced: true,
    verbs: ALL,
  },
  statefulsets: {
    name: 'statefulsets',
    kind: 'StatefulSet',
    group: 'apps',
    version: 'v1',
    namespaced: true,
    verbs: ALL,
  },
  persistentvolumeclaims: {
    name: 'persistentvolumeclaims',
    kind: 'PersistentVolumeClaim',
    group: '',
    version: 'v1',
    namespaced: true,
    verbs: ['get', 'list', 'delete'],
  },
  pods: {
    name: 'pods',
    kind: 'Pod',
    group: '',
    version: 'v1',
    namespaced: true,
    verbs: ['list'],
  },
};
