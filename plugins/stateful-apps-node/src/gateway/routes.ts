const CLUSTER = '/clusters/:cluster';
const POD = '/namespaces/:namespace/pods/:pod';
const OBJECT = '/objects/:resource/:name';
const CREATE = `${CLUSTER}/create` as const;
const REPAIR = `${CLUSTER}/repair/namespaces/:namespace` as const;
const SERVER = `${REPAIR}/pods/:pod/containers/:container` as const;

/**
 * The gateway's routes, below `GATEWAY_PATH`. Each handler has the schema of its
 * query parameters.
 *
 * A route whose name starts with `backup`, `create` or `repair` uses the
 * credential of that feature, and only in its namespaces. `WRITABLE_RESOURCES`
 * and `REPAIR_RESOURCES` limit the objects. `createBackupCheck` is the
 * exception: it tests the backup credential.
 *
 * A GET or POST must change nothing, because the client reports an unknown
 * outcome only for the other methods.
 *
 * @internal
 */
export const GATEWAY_ROUTES = {
  /** Returns `{ clusters }`. */
  listClusters: ['GET', '/clusters'],
  /** Passes the API server's list through. */
  list: ['GET', `${CLUSTER}/resources/:resource`],
  /** Passes watch events through, one per line, with bookmarks and never compressed. */
  watch: ['GET', `${CLUSTER}/resources/:resource/watch`],
  /** Returns the outcome of each operation, in the form of `packOutcomes`. */
  member: ['GET', `${CLUSTER}${POD}/member`],
  /**
   * Takes `{ members }`: at most 64 sets of the parameters of `member`. Returns
   * one line of JSON per member, in order of completion, with `index` and
   * either `packed` (Base64) or `error`.
   */
  members: ['POST', '/members'],
  /** Passes lines with timestamps through, never compressed. */
  log: ['GET', `${CLUSTER}${POD}/containers/:container/log`],
  /** Returns the kubelet's Lease as `{ object }`, or `{}` if there is none. */
  nodeLease: ['GET', `${CLUSTER}/nodes/:node/lease`],
  /** Returns the kubelet's summary. */
  nodeStats: ['GET', `${CLUSTER}/nodes/:node/stats`],
  /** Returns the usage of volumes, from Prometheus. */
  volumeStats: ['GET', `${CLUSTER}/volume-stats`],

  /**
   * Sends spaces while Consul builds the snapshot, then one line of JSON: a
   * `SnapshotHead` or a `GatewayErrorBody`. A head is followed by the snapshot
   * and its SHA-256 digest.
   */
  backupSnapshot: ['GET', `${CLUSTER}/backup${POD}/snapshot`],

  /** Reloads the credential, and returns `{ username?, isShared? }`. */
  setupIdentity: ['GET', `${CLUSTER}/setup/:use/identity`],
  /** Takes `{ permissions }`. Returns `{ allowed }`, with one boolean each. */
  setupAccessReviews: ['POST', `${CLUSTER}/setup/:use/access-reviews`],
  /** Returns `SetupConsulTokens`, which never contains a token itself. */
  setupConsulTokens: ['GET', `${CLUSTER}${POD}/consul-tokens`],

  /** Returns `{ objects }`. */
  createListObjects: ['GET', `${CREATE}/objects/:resource`],
  /** Returns `{ object }`, or `{}` if there is none. */
  createGetObject: ['GET', `${CREATE}${OBJECT}`],
  /** Takes the object. Returns `{ object }` as it is afterwards. */
  createApplyObject: ['PATCH', `${CREATE}${OBJECT}`],
  /** Returns `{}`. */
  createDeleteObject: ['DELETE', `${CREATE}${OBJECT}`],
  /** Takes `AccessAttributes`. Returns `{ allowed, reason? }`. */
  createAccessReview: ['POST', `${CREATE}/access-reviews`],
  /** Returns a `ContainerResult`. */
  createRunInContainer: [
    'POST',
    `${CREATE}${POD}/containers/:container/operations/:operation`,
  ],
  /** Takes a StatefulSet or Pod. Returns `{ object, warnings }` of a dry run. */
  createAdmission: ['POST', `${CREATE}/namespaces/:namespace/admission`],
  /** Returns `{ problem? }`, determined with the backup credential. */
  createBackupCheck: [
    'GET',
    `${CREATE}/namespaces/:namespace/apps/:app/backup-check`,
  ],

  /** Takes `AccessAttributes`. Returns `{ allowed, reason? }`. */
  repairAccessReview: ['POST', `${REPAIR}/access-reviews`],
  /** Returns `PodStartFacts`. */
  repairPodStart: ['GET', `${REPAIR}/statefulsets/:name/pod-start`],
  /** Returns `{ items }` of `AutoscalerFacts`. */
  repairAutoscalers: ['GET', `${REPAIR}/statefulsets/:name/autoscalers`],
  /** Takes a `DryRunRequest`. Returns a `DryRunResult`. */
  repairDryRun: ['POST', `${REPAIR}/dry-run`],
  /** Returns `{ items }` of `QuotaFacts`. */
  repairQuotas: ['GET', `${REPAIR}/quotas`],
  /** Returns `{ object }`, or `{}` if there is none. */
  repairGetObject: ['GET', `${REPAIR}${OBJECT}`],
  /** Takes the object. Returns `{ object }`. */
  repairCreateObject: ['PUT', `${REPAIR}${OBJECT}`],
  /** Takes a JSON merge patch. Returns `{ object }`. */
  repairPatchObject: ['PATCH', `${REPAIR}${OBJECT}`],
  /** Returns `{}`. */
  repairDeleteObject: ['DELETE', `${REPAIR}${OBJECT}`],
  /** Takes a `ServerCommand`. Returns a `ContainerResult`. */
  repairCommand: ['PUT', `${SERVER}/command`],
  /** Returns the bytes of a `ServerContent`, followed by their SHA-256 digest. */
  repairSave: ['GET', `${SERVER}/content/:content`],
  /** Takes what `repairSave` returns. Returns `{}`. */
  repairLoad: ['PUT', `${SERVER}/content/:content`],
} as const;

/** @internal */
export type GatewayRouteName = keyof typeof GATEWAY_ROUTES;

/** The names after the colons in a path. */
type ParameterOf<Path extends string> =
  Path extends `${infer Head}/${infer Rest}`
    ? ParameterOf<Head> | ParameterOf<Rest>
    : Path extends `:${infer Name}`
      ? Name
      : never;

/** The method and the path segments, not encoded, of a request to a route. @internal */
export function gatewayRoute<Name extends GatewayRouteName>(
  name: Name,
  parameters: Record<ParameterOf<(typeof GATEWAY_ROUTES)[Name][1]>, string>,
): { method: (typeof GATEWAY_ROUTES)[GatewayRouteName][0]; path: string[] } {
  const [method, template] = GATEWAY_ROUTES[name];
  const values: Record<string, string> = parameters;
  const path = template
    .split('/')
    .slice(1)
    .map(segment =>
      segment.startsWith(':') ? values[segment.slice(1)] : segment,
    );
  return { method, path };
}
