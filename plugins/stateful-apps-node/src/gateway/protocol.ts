import { GatewayErrorReason } from './GatewayError';

/**
 * The HTTP protocol between the backend plugin and the gateway module. Paths
 * are below the base URL of plugin-kubernetes. The module answers nobody but
 * the service principal `plugin:stateful-apps`.
 *
 * - `GET  {base}/clusters`: `{ clusters: GatewayCluster[] }`
 * - `GET  {base}/clusters/:cluster/resources/:resource` with `namespace`,
 *   `limit`, `continue`, `resourceVersion`, `resourceVersionMatch`: the API
 *   server's list, passed through.
 * - `GET  {base}/clusters/:cluster/resources/:resource/watch` with
 *   `namespace`, `resourceVersion`, `timeoutSeconds`: newline-separated watch
 *   events, passed through, never compressed, bookmarks asked for.
 * - `GET  {base}/clusters/:cluster/namespaces/:namespace/pods/:pod/member` with
 *   `operations` (separated by commas), `app`, `uid`, `scheme`, `port`,
 *   `tlsPort`, `serverName`, `path`, `timeoutMs`, `maxBytes`: what became of each
 *   operation, in the form of {@link packOutcomes}.
 * - `GET  {base}/clusters/:cluster/namespaces/:namespace/pods/:pod/containers/:container/log`
 *   with `follow`, `previous` (`true` or `false`), `tailLines`, `sinceTime`:
 *   lines with their instants, passed through, never compressed.
 * - `GET  {base}/clusters/:cluster/nodes/:node/lease`: `{ object }`, the Lease of
 *   its kubelet, or `{}` where there is none.
 * - `GET  {base}/clusters/:cluster/nodes/:node/stats`: the kubelet's summary.
 *
 * Below `{base}/clusters/:cluster/create` everything goes with the credential
 * of `statefulApps.create.clusters`, for the resources of
 * {@link WRITABLE_RESOURCES} and the namespaces that are named there:
 *
 * - `GET    objects/:resource/:name` with `namespace`: `{ object }`, or `{}`
 *   where there is none.
 * - `GET    objects/:resource` with `namespace` and `labelSelector`
 *   (`key=value`, separated by commas): `{ objects }`.
 * - `PATCH  objects/:resource/:name` with `namespace`, `dryRun` (`true` or
 *   `false`) and the object as JSON: `{ object }` as it is afterwards.
 * - `DELETE objects/:resource/:name` with `namespace`, `uid`, `dryRun`: `{}`.
 * - `POST   access-reviews` with {@link AccessAttributes} as JSON:
 *   `{ allowed, reason? }`.
 * - `POST   namespaces/:namespace/pods/:pod/containers/:container/operations/:operation`
 *   with `uid`, `timeoutMs`, `maxBytes`: a {@link ContainerResult}.
 * - `POST   namespaces/:namespace/admission` with a StatefulSet or Pod as JSON:
 *   `{ object, warnings }` of a dry run.
 * - `GET    namespaces/:namespace/apps/:app/backup-check` with `tls` and `acls`:
 *   `{ problem? }`, determined with the backup credential.
 *
 * Below `{base}/clusters/:cluster/repair/namespaces/:namespace` everything goes
 * with the credential of `statefulApps.repair.clusters`, in the namespaces that
 * are named there, for the resources of {@link REPAIR_RESOURCES}:
 *
 * - `POST   access-reviews` as above, for this namespace.
 * - `GET    objects/:resource/:name`: `{ object }`, or `{}` where there is none.
 * - `PUT    objects/:resource/:name` with the object as JSON: creates it, and
 *   answers `{ object }`.
 * - `PATCH  objects/:resource/:name` with a JSON merge patch: `{ object }`.
 * - `DELETE objects/:resource/:name` with `uid`, `gracePeriodSeconds`: `{}`.
 * - `PUT    pods/:pod/containers/:container/command` with `podUid`,
 *   `containerId`, `dataPath` and a {@link ServerCommand} as JSON: a
 *   {@link ContainerResult}.
 * - `GET    pods/:pod/containers/:container/content/:content` with the same
 *   parameters: the bytes of a {@link ServerContent}, and a SHA-256 digest of
 *   them behind.
 * - `PUT    pods/:pod/containers/:container/content/:content`, where the body
 *   has the same form: `{}`.
 *
 * Below `{base}/clusters/:cluster/backup/namespaces/:namespace`, requests use the
 * credential of `statefulApps.backups.clusters`, in its namespaces only:
 *
 * - `GET    pods/:pod/snapshot` with `app`, `uid`, `scheme`, `port`, `tlsPort`,
 *   `serverName` and `stale`: spaces that keep the connection alive while Consul
 *   builds the snapshot, then one line of JSON, which is a {@link SnapshotHead}
 *   or a {@link GatewayErrorBody}. After a head follow the snapshot and its
 *   SHA-256 digest.
 *
 * Every failure has the body {@link GatewayErrorBody} and the header
 * {@link GATEWAY_HEADER}, by which a client tells the gateway's own answers
 * from those of a router that does not know it.
 *
 * @internal
 */
export const GATEWAY_PATH = '/stateful-apps-gateway/v1';

/** @internal */
export const GATEWAY_HEADER = 'stateful-apps-gateway';

/** The subject that the gateway serves. @internal */
export const GATEWAY_SUBJECT = 'plugin:stateful-apps';

/** @internal */
export interface GatewayErrorBody {
  error: {
    reason: GatewayErrorReason;
    message: string;
    status?: number;
    retryAfterMs?: number;
  };
}

/** What the Consul server reports about itself and the snapshot that follows. @internal */
export interface SnapshotHead {
  /** Raft index of the snapshot. */
  index?: number;
  nodeId?: string;
  version?: string;
  edition?: 'community' | 'enterprise';
  datacenter?: string;
  acl?: boolean;
}
