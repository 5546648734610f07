// These libraries are slow to load, and a read-only installation needs none of
// them. `require` keeps their callers synchronous, and unlike `import()` it works
// in an adopter's Jest without --experimental-vm-modules.

export function loadAge(): typeof import('age-encryption') {
  return require('age-encryption');
}

export function loadX509(): typeof import('@peculiar/x509') {
  // The library's dependency injection fails without this polyfill.
  require('reflect-metadata');
  return require('@peculiar/x509');
}

/** The schemas of the API groups that created apps use, by kind. */
export function loadKubernetesModels(): typeof import('kubernetes-models/v1') &
  typeof import('kubernetes-models/apps/v1') &
  typeof import('kubernetes-models/policy/v1') &
  typeof import('kubernetes-models/rbac.authorization.k8s.io/v1') {
  return {
    ...require('kubernetes-models/v1'),
    ...require('kubernetes-models/apps/v1'),
    ...require('kubernetes-models/policy/v1'),
    ...require('kubernetes-models/rbac.authorization.k8s.io/v1'),
  };
}
