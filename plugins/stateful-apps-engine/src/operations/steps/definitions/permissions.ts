/** The Consul ACL permissions that a repair can require. @public */
export const CONSUL_RIGHTS = [
  'operator:write',
  'key:read',
  'key:write',
  'node:read',
  'node:write',
] as const;

/** @public */
export type ConsulRight = (typeof CONSUL_RIGHTS)[number];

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
