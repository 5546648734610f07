import {
  AppRef,
  ConsulOperation,
  ResourceName,
} from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from './GatewayError';

/** A cluster as the gateway lists it. @public */
export interface GatewayCluster {
  name: string;
  title?: string;
  /** Whether the cluster has a server-side credential to read it with. */
  readable: boolean;
  /** Why the cluster is not readable, and how to fix that. */
  message?: string;
  /**
   * The credential that probes use: a dedicated one, or the read credential.
   */
  probe: 'own-credential' | 'reading-credential';
  /** Whether {@link Gateway.nodeStats} is enabled for the cluster. */
  nodeStats?: boolean;
  /** Whether {@link Gateway.volumeStats} is enabled for the cluster. */
  volumeStats?: boolean;
  /** The Service of Prometheus, if it is queried through the API server. `name` is `scheme:name:port`. */
  prometheusService?: { namespace: string; name: string };
  /** The StatefulSets that have a `snapshotToken`, as `namespace/name`. Absent if none has. */
  snapshotTokenApps?: string[];
  /** The names and patterns of the namespaces in which `useAppSecrets` applies. Absent if there are none. */
  appSecretNamespaces?: string[];
  /** `statefulApps.clusters[].chartSecretNamespaces`. Absent if it is not set. */
  chartSecretNamespaces?: string[];
  /** The configured tokens that have an expiry date. Absent if none has. */
  expiringTokens?: ExpiringToken[];
  /** Mistakes in `statefulApps` that may affect this cluster. Absent if there are none. */
  configProblems?: string[];
  /** The gateway's features that failed to start, in any cluster. A message is only for administrators. */
  faults?: Array<{ feature: string; message: string }>;
}

/** When a configured token expires, from its own claims. @public */
export interface ExpiringToken {
  /** `read`, `probe`, `create`, `repair`, `backup` or `prometheus`. */
  credential: string;
  /** ISO 8601. */
  expiresAt: string;
  /** ISO 8601. */
  issuedAt?: string;
  /** Whether the token is read from a file, which something may renew. */
  isFile?: boolean;
}

/**
 * Kubernetes selectors that the API server applies.
 *
 * @public
 */
export interface GatewaySelectors {
  labelSelector?: string;
  fieldSelector?: string;
}

/** @public */
export interface GatewayListOptions extends GatewaySelectors {
  namespace?: string;
  limit?: number;
  continueToken?: string;
  resourceVersion?: string;
  resourceVersionMatch?: 'NotOlderThan' | 'Exact';
  signal?: AbortSignal;
  /** Called with the size of the JSON response, in bytes. */
  onSize?: (bytes: number) => void;
}

/** @public */
export interface GatewayWatchOptions extends GatewaySelectors {
  namespace?: string;
  resourceVersion: string;
  /** The API server closes the watch after this time. */
  timeoutSeconds: number;
  signal: AbortSignal;
  /** Called once the API server has accepted the watch. */
  onOpen?: () => void;
  /** Called for each line that is skipped because it is too long. */
  onSkippedLine?: (bytes: number) => void;
}

/**
 * The allowed HTTP requests to members. Callers choose by name and cannot add
 * others.
 *
 * @public
 */
export type MemberOperation = ConsulOperation | 'tls-certificate' | 'web-page';

/** @public */
export interface MemberRequest {
  cluster: string;
  namespace: string;
  /** The pod's StatefulSet, which selects per-app settings. */
  app: string;
  pod: string;
  /** UID of the pod. Another pod with the same name is sent no token. */
  uid: string;
  scheme: 'http' | 'https';
  port: number;
  /** The TLS port of the same API, if the app's manifest has one. */
  tlsPort?: number;
  /**
   * The name that the member's certificate must contain, if the manifest has
   * one.
   */
  serverName?: string;
  /** The path that `web-page` requests. Default: `/`. */
  path?: string;
  /** The query of that path, without `?`, from a provider's `paths`. */
  query?: string;
  /** Requested concurrently. */
  operations: readonly MemberOperation[];
  /** Requests that are still open after this time are aborted. */
  timeoutMs: number;
  /** The part of `timeoutMs` that allows for a slow API server. Default: 0. */
  slackMs?: number;
  /** Size limit of each response. */
  maxBytes: number;
  signal?: AbortSignal;
}

/** @public */
export interface MemberResponse {
  status: number;
  contentType?: string;
  body: Uint8Array;
  /** With status 403: `Secret <namespace>/<name>`, if the request's token came from a Secret. */
  tokenSecret?: string;
}

/**
 * The result of one operation: the member's response, or the error that
 * prevented it.
 *
 * @public
 */
export type MemberOutcome = MemberResponse | GatewayError;

/** Selects lines of a container's log. @public */
export interface PodLogRequest {
  cluster: string;
  namespace: string;
  pod: string;
  container: string;
  /** Reads the log from before the last restart. */
  previous?: boolean;
  /** Streams new lines until the container exits. */
  follow: boolean;
  /** The number of existing lines to start with. */
  tailLines: number;
  /**
   * Only lines from this time on, in ISO 8601. The API server uses whole
   * seconds.
   */
  sinceTime?: string;
  signal: AbortSignal;
  /**
   * Called once the log is open. Before Kubernetes 1.33, that happens with its
   * first line.
   */
  onOpen?: () => void;
}

/** The resources that are written when an app is created or deleted, and pods, which are only listed. @public */
export type WritableResource =
  | 'namespaces'
  | 'serviceaccounts'
  | 'roles'
  | 'rolebindings'
  | 'secrets'
  | 'configmaps'
  | 'services'
  | 'poddisruptionbudgets'
  | 'statefulsets'
  | 'persistentvolumeclaims'
  | 'pods';

/** Names one object of one cluster. @public */
export interface GatewayObjectRef {
  cluster: string;
  resource: WritableResource;
  /** Absent for namespaces. */
  namespace?: string;
  name: string;
}

/** An RBAC permission, in the form of a SelfSubjectAccessReview. @public */
export interface AccessAttributes {
  verb: string;
  /** `''` for the core group. */
  group: string;
  resource: string;
  subresource?: string;
  namespace?: string;
  /** Absent for a permission on all objects of the resource. */
  name?: string;
}

/**
 * The allowed commands in a container. Callers choose by name and cannot pass
 * arguments.
 *
 * @public
 */
export type ContainerOperation = 'consul-members' | 'consul-raft-peers';

/** @public */
export interface ContainerRequest {
  cluster: string;
  namespace: string;
  pod: string;
  /** UID of the pod. Nothing runs in another pod with the same name. */
  uid: string;
  container: string;
  operation: ContainerOperation;
  timeoutMs: number;
  maxBytes: number;
  signal?: AbortSignal;
}

/** @public */
export interface ContainerResult {
  exitCode: number;
  stdout: string;
  stderr: string;
}

/**
 * The part of the gateway that creates and deletes apps. It uses the credential
 * of `statefulApps.create.clusters`; namespaces that are not listed there are
 * `forbidden`. Writes are never retried: if the connection breaks, the error
 * says that the outcome is unknown.
 *
 * @public
 */
export interface CreateGateway {
  /** The object from the API server; `undefined` if it does not exist. */
  getObject(
    ref: GatewayObjectRef,
    options?: { signal?: AbortSignal },
  ): Promise<unknown | undefined>;

  /** Objects with all of these labels. */
  listObjects(
    where: {
      cluster: string;
      resource: WritableResource;
      namespace: string;
      labels: Record<string, string>;
    },
    options?: { signal?: AbortSignal },
  ): Promise<unknown[]>;

  /**
   * Server-side apply with the field manager `stateful-apps`. A
   * field of another manager gives `conflict` and a rejected object `invalid`,
   * both with the API server's message.
   * With `takesEdits`, only a manager that applies a field is a conflict.
   * With `handsOver`, a tool that also applies the object is its only manager afterwards.
   *
   * @returns the object as it is stored, or as it would be in a dry run.
   */
  applyObject(
    ref: GatewayObjectRef,
    object: object,
    options: {
      dryRun: boolean;
      takesEdits?: boolean;
      handsOver?: boolean;
      signal?: AbortSignal;
    },
  ): Promise<unknown>;

  /**
   * Deletes the object with background propagation. A different UID gives
   * `conflict`. Namespaces are never deleted.
   */
  deleteObject(
    ref: GatewayObjectRef,
    options: { uid: string; dryRun: boolean; signal?: AbortSignal },
  ): Promise<void>;

  /** Whether the create credential has this permission. */
  reviewAccess(
    cluster: string,
    attributes: AccessAttributes,
    options?: { signal?: AbortSignal },
  ): Promise<{ allowed: boolean; reason?: string }>;

  /**
   * Sends a StatefulSet, a Pod or a PVC through admission control, as a dry run. A
   * rejection is thrown with the API server's message.
   *
   * @returns the object as it would be stored, and the API server's warnings.
   */
  dryRunAdmission(
    where: Pick<AppRef, 'cluster' | 'namespace'>,
    object: object,
    options?: { signal?: AbortSignal },
  ): Promise<{ object: unknown; warnings: string[] }>;

  /** Checks the configuration and RBAC permissions that backups of a new Consul cluster require. */
  checkBackups(
    ref: AppRef,
    options: { tls: boolean; acls: boolean; signal?: AbortSignal },
  ): Promise<{ problem?: string }>;

  /** Whether the probe credential may use port-forwarding in a namespace. */
  mayPortForward?(
    where: Pick<AppRef, 'cluster' | 'namespace'>,
    options?: { signal?: AbortSignal },
  ): Promise<boolean>;

  /**
   * Runs an allowed command and waits for it to exit. A non-zero exit code is a
   * result, not an error. A different pod UID gives `conflict`, and a container
   * that is not running `unreachable`.
   */
  runInContainer(request: ContainerRequest): Promise<ContainerResult>;
}

/**
 * The backend's only access to clusters. The implementation calls the gateway
 * module in the Kubernetes plugin over HTTP.
 *
 * Failures are thrown as {@link GatewayError}.
 *
 * @public
 */
export interface Gateway {
  listClusters(options?: { signal?: AbortSignal }): Promise<GatewayCluster[]>;

  /** One page of a Kubernetes `List`, parsed from JSON but not validated. */
  list(
    cluster: string,
    resource: ResourceName,
    options?: GatewayListOptions,
  ): Promise<unknown>;

  /**
   * The unparsed lines of a watch, one JSON event each. Ends when the API
   * server closes the watch.
   */
  watch(
    cluster: string,
    resource: ResourceName,
    options: GatewayWatchOptions,
  ): AsyncIterable<string>;

  /**
   * Sends the operations to one member and returns their outcomes in the same
   * order. A non-2xx status is a response, not an error. A member that the API
   * server cannot reach is `unreachable`, with the API server's message and
   * status. A member that requires a token and fails TLS verification is
   * `untrusted` and is sent nothing. Throws only if no operation can be
   * attempted.
   */
  askMember(request: MemberRequest): Promise<MemberOutcome[]>;

  /**
   * The lines of a container's log, as `kubectl logs --timestamps` prints them.
   * Very long lines are truncated. Ends when the container exits or `signal` is
   * aborted.
   */
  podLog(request: PodLogRequest): AsyncIterable<string>;

  /**
   * The heartbeat Lease of a node's kubelet; `undefined` if it does not exist.
   */
  nodeLease(
    cluster: string,
    node: string,
    options?: { signal?: AbortSignal },
  ): Promise<unknown | undefined>;

  /**
   * The usage of all PVCs of a cluster, as the series of one Prometheus query.
   * Parsed from JSON but not validated.
   */
  volumeStats(
    cluster: string,
    options?: { signal?: AbortSignal },
  ): Promise<unknown>;

  /**
   * The kubelet's `stats/summary` of one node, parsed from JSON but not
   * validated.
   */
  nodeStats(
    cluster: string,
    node: string,
    options?: { signal?: AbortSignal },
  ): Promise<unknown>;
}
