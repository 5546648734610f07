import { GatewayErrorReason } from './GatewayError';

/**
 * The HTTP protocol between the backend plugin and the gateway module. Paths
 * are relative to the Kubernetes plugin's base URL. The module serves only
 * the service principal `plugin:stateful-apps`.
 *
 * - `GET  {base}/clusters`: `{ clusters: GatewayCluster[] }`
 * - `GET  {base}/clusters/:cluster/resources/:resource` with `namespace`,
 *   `limit`, `continue`, `resourceVersion`, `resourceVersionMatch`: the API
 *   server's list, passed through.
 * - `GET  {base}/clusters/:cluster/resources/:resource/watch` with
 *   `namespace`, `resourceVersion`, `timeoutSeconds`: newline-separated watch
 *   events, passed through, never compressed, with bookmarks.
 * - `GET  {base}/clusters/:cluster/namespaces/:namespace/pods/:pod/member` with
 *   `operations` (separated by commas), `app`, `uid`, `scheme`, `port`,
 *   `tlsPort`, `serverName`, `path`, `timeoutMs`, `slackMs`, `maxBytes`: the
 *   outcome of each operation, in the form of {@link packOutcomes}.
 * - `POST {base}/members` with `timeoutMs` and `{ members }` as JSON, at most 64
 *   sets of the previous route's parameters: one line of JSON per member, in
 *   order of completion. It has `index`, and either `packed` (base64) or the
 *   `error` of a {@link GatewayErrorBody}. Older gateways lack this route.
 * - `GET  {base}/clusters/:cluster/namespaces/:namespace/pods/:pod/containers/:container/log`
 *   with `follow`, `previous` (`true` or `false`), `tailLines`, `sinceTime`:
 *   lines with timestamps, passed through, never compressed.
 * - `GET  {base}/clusters/:cluster/nodes/:node/lease`: `{ object }`, the Lease of
 *   its kubelet, or `{}` if there is none.
 * - `GET  {base}/clusters/:cluster/nodes/:node/stats`: the kubelet's summary.
 * - `GET  {base}/clusters/:cluster/setup/:use/identity`: `{ username?, isShared? }`,
 *   after reloading the credential.
 * - `POST {base}/clusters/:cluster/setup/:use/access-reviews` with `namespace`
 *   and `{ permissions }`: `{ allowed }`, one boolean each.
 * - `GET  {base}/clusters/:cluster/namespaces/:namespace/pods/:pod/consul-tokens`
 *   with the member's address and `test`: which Consul tokens the gateway has
 *   and, with `test`, what Consul says about each. Never a token itself.
 *
 * Below `{base}/clusters/:cluster/create` requests use the credential
 * of `statefulApps.create.clusters`, for the resources of
 * {@link WRITABLE_RESOURCES} and the namespaces listed there:
 *
 * - `GET    objects/:resource/:name` with `namespace`: `{ object }`, or `{}`
 *   if there is none.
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
 * Below `{base}/clusters/:cluster/repair/namespaces/:namespace` requests use
 * the credential of `statefulApps.repair.clusters`, in the namespaces
 * listed there, for the resources of {@link REPAIR_RESOURCES}:
 *
 * - `POST   access-reviews` as above, for this namespace.
 * - `GET    objects/:resource/:name`: `{ object }`, or `{}` if there is none.
 * - `PUT    objects/:resource/:name` with the object as JSON: creates it, and
 *   returns `{ object }`.
 * - `PATCH  objects/:resource/:name` with a JSON merge patch: `{ object }`.
 * - `DELETE objects/:resource/:name` with `uid`, `gracePeriodSeconds`: `{}`.
 * - `PUT    pods/:pod/containers/:container/command` with `podUid`,
 *   `containerId`, `dataPath` and a {@link ServerCommand} as JSON: a
 *   {@link ContainerResult}.
 * - `GET    pods/:pod/containers/:container/content/:content` with the same
 *   parameters: the bytes of a {@link ServerContent}, followed by their
 *   SHA-256 digest.
 * - `PUT    pods/:pod/containers/:container/content/:content`, where the body
 *   has the same form: `{}`.
 *
 * With `keepAlive=true`, a content route that has to wait for Consul answers
 * early, with the header `KEEP_ALIVE_HEADER`. It then sends spaces, one line
 * with `{}` or a {@link GatewayErrorBody}, and the usual body.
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
 * {@link GATEWAY_HEADER}, which distinguishes the gateway's errors from those
 * of a backend without the gateway module.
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

/** Marks a response that began before its outcome was known. @internal */
export const KEEP_ALIVE_HEADER = 'x-stateful-apps-keep-alive';
