import { KubeObject } from '../../types';
import { defaultClaim } from './defaultClaim';
import { defaultPod } from './defaultPod';
import { defaultSecret } from './defaultSecret';
import { defaultService } from './defaultService';
import { defaultStatefulSet } from './defaultStatefulSet';
import { fillMissing } from './fillMissing';

const DEFAULTS = new Map<string, (object: KubeObject) => void>([
  ['pods', defaultPod],
  ['statefulsets', defaultStatefulSet],
  ['services', defaultService],
  ['persistentvolumeclaims', defaultClaim],
  ['persistentvolumes', defaultVolume],
  ['storageclasses', defaultStorageClass],
  ['namespaces', defaultNamespace],
  ['secrets', defaultSecret],
  ['poddisruptionbudgets', defaultDisruptionBudget],
  ['roles', defaultRole],
  ['clusterroles', defaultRole],
  ['rolebindings', defaultBinding],
  ['clusterrolebindings', defaultBinding],
]);

/** Applies the API's defaults. Idempotent. */
export function applyDefaults(resource: string, object: KubeObject): void {
  DEFAULTS.get(resource)?.(object);
}

function defaultVolume(volume: KubeObject) {
  volume.spec ??= {};
  fillMissing(volume.spec, {
    persistentVolumeReclaimPolicy: 'Retain',
    volumeMode: 'Filesystem',
  });
  volume.status ??= {};
  fillMissing(volume.status, { phase: 'Pending' });
}

function defaultStorageClass(storageClass: KubeObject) {
  fillMissing(storageClass, {
    reclaimPolicy: 'Delete',
    volumeBindingMode: 'Immediate',
  });
}

function defaultNamespace(namespace: KubeObject) {
  namespace.metadata.labels = {
    ...namespace.metadata.labels,
    'kubernetes.io/metadata.name': namespace.metadata.name,
  };
  namespace.spec ??= {};
  namespace.status ??= {};
  fillMissing(namespace.status, { phase: 'Active' });
}

function defaultDisruptionBudget(budget: KubeObject) {
  budget.spec ??= {};
  budget.status ??= {};
  fillMissing(budget.status, {
    disruptionsAllowed: 0,
    currentHealthy: 0,
    desiredHealthy: 0,
    expectedPods: 0,
  });
}

/** The API shows a role without rules with a null. */
function defaultRole(role: KubeObject) {
  if (role.rules === undefined) role.rules = null;
}

function defaultBinding(binding: KubeObject) {
  binding.roleRef ??= {};
  fillMissing(binding.roleRef, { apiGroup: 'rbac.authorization.k8s.io' });
  for (const subject of binding.subjects ?? []) {
    if (subject.kind !== 'ServiceAccount') {
      fillMissing(subject, { apiGroup: 'rbac.authorization.k8s.io' });
    }
  }
}
