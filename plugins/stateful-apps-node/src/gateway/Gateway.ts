import { AppRef, ResourceName } from '@stateful-apps/backstage-plugin-common';
import { GatewayError } from './GatewayError';

/** A cluster as the gateway lists it. @public */
export interface GatewayCluster {
  name: string;
  title?: string;
  /** Whether it can be read with a credential of the server's own. */
  readable: boolean;
  /** Why not, and what to change. */
  message?: string;
  /** Whether members may be probed: with a probe credential of their own, or with the reading one. */
  probe: 'own-credential' | 'reading-credential';
  /** Whether {@link Gateway.nodeStats} is switched on for it. */
  nodeStats?: boolean;
  /** The StatefulSets that have a `snapshotToken`, as `namespace/name`. Absent if none has. */
  snapshotTokenApps?: string[];
  /** Mistakes in `statefulApps` that may affect this cluster. Absent if there are none. */
  configProblems?: string[];
}

/** @public */
export interface GatewayListOptions {
  namespace?: string;
  limit?: number;
  continueToken?: string;
  resourceVersion?: string;
  resourceVersionMatch?: 'NotOlderThan' | 'Exact';
  signal?: AbortSignal;
  /** Told the size of the answer's JSON text, in bytes, once it is there. */
  onSize?: (bytes: number) => void;
}

/** @public */
export interface GatewayWatchOptions {
  namespace?: string;
  resourceVersion: string;
  /** After this time the API server ends the watch by itself. */
  timeoutSeconds: number;
  signal: AbortSignal;
  /** Called once the API server has accepted the watch. */
  onOpen?: () => void;
  /** Called for each line that is too long to be taken; it is left out. */
  onSkippedLine?: (bytes: number) => void;
}

/**
 * The HTTP requests that members may be asked, by name. No caller can name a
 * path of its own.
 *
 * @public
 */
export type MemberOperation =
  | 'consul-status-leader'
  | 'consul-status-peers'
  | 'consul-agent-members'
  | 'consul-agent-self'
  | 'consul-raft-configuration'
  | 'consul-autopilot-health'
  | 'consul-autopilot-configuration'
  | 'web-page';

/** @public */
export interface MemberRequest {
  cluster: string;
  namespace: string;
  /** StatefulSet of the pod; by it the configuration names single apps. */
  app: string;
  pod: string;
  /** The pod that is meant; another one of this name gets no token. */
  uid: string;
  scheme: 'http' | 'https';
  port: number;
  /** Port at which the same is served by TLS, where the app's manifest tells one. */
  tlsPort?: number;
  /** The name that the member's certificate has to have, where the manifest tells it. */
  serverName?: string;
  /** The path that `web-page` requests. Default: `/`. */
  path?: string;
  /** Asked all at once. */
  operations: readonly MemberOperation[];
  /** Milliseconds after which whatever has not been answered is given up. */
  timeoutMs: number;
  /** Bytes after which an answer is given up, each by itself. */
  maxBytes: number;
  signal?: AbortSignal;
}

/** @public */
export interface MemberResponse {
  status: number;
  contentType?: string;
  body: Uint8Array;
}

/** What became of one question: the member's answer, or what kept it from giving one. @public */
export type MemberOutcome = MemberResponse | GatewayError;

/** Which lines of which container's log. @public */
export interface PodLogRequest {
  cluster: string;
  namespace: string;
  pod: string;
  container: string;
  /** Of the container that ran before the last restart. */
  previous?: boolean;
  /** Whether lines go on coming as they are written, until the container ends. */
  follow: boolean;
  /** Only so many of the last lines, and then those that follow. */
  tailLines: number;
  /** Only lines of this instant and later, ISO 8601. API servers know whole seconds only. */
  sinceTime?: string;
  signal: AbortSignal;
  /** Called once the log is open. Before Kubernetes 1.33 that is with its first line. */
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
  /** Left out for namespaces. */
  namespace?: string;
  name: string;
}

/** A right, as a SelfSubjectAccessReview names it. @public */
export interface AccessAttributes {
  verb: string;
  /** `''` for the core group. */
  group: string;
  resource: string;
  subresource?: string;
  namespace?: string;
  /** Left out for the right to all of them. */
  name?: string;
}

/** Commands that may be run in a container, by name. No caller can give words of its own. @public */
export type ContainerOperation = 'consul-members' | 'consul-raft-peers';

/** @public */
export interface ContainerRequest {
  cluster: string;
  namespace: string;
  pod: string;
  /** The pod that is meant; another one of this name is not touched. */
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
 * The part of the road that creates and deletes apps. It goes with the
 * credential of `statefulApps.create.clusters`, and only into the namespaces
 * that are named there; elsewhere it is `forbidden`. A write is sent once: where
 * the connection breaks, the error says that nobody knows whether it was done.
 *
 * @public
 */
export interface CreateGateway {
  /** The object as the API server has it; `undefined` where there is none. */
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
   * Server-side apply with the field manager `stateful-apps`, never forced.
   * Fields of another manager are a `conflict`, an object that the API server
   * does not take is `invalid`, both in its own words.
   *
   * @returns the object as it is afterwards, or in a dry run would be.
   */
  applyObject(
    ref: GatewayObjectRef,
    object: object,
    options: { dryRun: boolean; signal?: AbortSignal },
  ): Promise<unknown>;

  /**
   * Deletes the object with this uid and none other; dependents follow in the
   * background. Another uid is a `conflict`. Namespaces are not deleted.
   */
  deleteObject(
    ref: GatewayObjectRef,
    options: { uid: string; dryRun: boolean; signal?: AbortSignal },
  ): Promise<void>;

  /** Whether the create credential has this right. */
  reviewAccess(
    cluster: string,
    attributes: AccessAttributes,
    options?: { signal?: AbortSignal },
  ): Promise<{ allowed: boolean; reason?: string }>;

  /**
   * Sends a StatefulSet or a Pod through admission control, as a dry run. A
   * rejection is thrown with the API server's message.
   *
   * @returns the object as it would be stored, and the API server's warnings.
   */
  dryRunAdmission?(
    where: Pick<AppRef, 'cluster' | 'namespace'>,
    object: object,
    options?: { signal?: AbortSignal },
  ): Promise<{ object: unknown; warnings: string[] }>;

  /** Checks the configuration and RBAC permissions that backups of a new Consul cluster require. */
  checkBackups?(
    ref: AppRef,
    options: { tls: boolean; acls: boolean; signal?: AbortSignal },
  ): Promise<{ problem?: string }>;

  /**
   * Runs one of the known commands and waits for its end. An exit code other
   * than 0 is an answer, not an error. Another pod of this name is a
   * `conflict`, a container that does not run `unreachable`.
   */
  runInContainer(request: ContainerRequest): Promise<ContainerResult>;
}

/**
 * The one road to clusters. The implementation speaks HTTP to the gateway
 * module inside plugin-kubernetes.
 *
 * Failures are thrown as {@link GatewayError}.
 *
 * @public
 */
export interface Gateway {
  listClusters(options?: { signal?: AbortSignal }): Promise<GatewayCluster[]>;

  /** One page, as the API server gave it (a Kubernetes `List`), parsed from JSON and no more. */
  list(
    cluster: string,
    resource: ResourceName,
    options?: GatewayListOptions,
  ): Promise<unknown>;

  /** Lines of the watch stream, each a JSON text of one watch event, not parsed. Ends when the server ends the watch. */
  watch(
    cluster: string,
    resource: ResourceName,
    options: GatewayWatchOptions,
  ): AsyncIterable<string>;

  /**
   * Asks one member, and tells of each operation what became of it, in their
   * order. A status that is not 2xx is an answer, not an error. A member that
   * the API server cannot reach is `unreachable`, with the API server's words
   * and status; one that does not prove who it is, where it is to be given a
   * token, is `untrusted`, and nothing was said to it. Thrown is only what keeps
   * it from being asked at all.
   */
  askMember(request: MemberRequest): Promise<MemberOutcome[]>;

  /**
   * Lines of a container's log, each after its instant and a space, as
   * `kubectl logs --timestamps` prints them. Of a line that no person reads to
   * its end only the beginning comes. Ends with the container, and when
   * `signal` is aborted.
   */
  podLog(request: PodLogRequest): AsyncIterable<string>;

  /** The Lease by which the kubelet of one node says that it lives, as the API server has it; `undefined` where there is none. */
  nodeLease(
    cluster: string,
    node: string,
    options?: { signal?: AbortSignal },
  ): Promise<unknown | undefined>;

  /** The kubelet's `stats/summary` of one node, parsed from JSON and no more. */
  nodeStats(
    cluster: string,
    node: string,
    options?: { signal?: AbortSignal },
  ): Promise<unknown>;
}
