/**
 * Exec over WebSocket is a `get`, and newer API servers also require `create`.
 */
export const EXEC = ['get pods/exec', 'create pods/exec'];

/** Cluster-wide, and granted only by `docs/rbac/volumes.yaml`. */
export const VOLUME_ACCESS = [
  'get persistentvolumes',
  'patch persistentvolumes',
];

/** What the gateway reads to check that a snapshot belongs to the app. */
export const OWNER_CHECK = [
  'get statefulsets',
  'get persistentvolumeclaims',
  'get volumesnapshots',
];
