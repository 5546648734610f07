import { AppRef } from './ref';
import { ClusterStatusView } from './view';

/**
 * What is asked and answered when an app is created, checked beforehand or
 * deleted. No secret is ever part of it.
 */

/** Where the data of one identity lie. @public */
export type PersistenceOptions =
  | { type: 'none' }
  | { type: 'emptyDir' }
  | {
      type: 'claim';
      /** Left out: the cluster's default class. */
      storageClass?: string;
      /** A Kubernetes quantity, for example `1Gi`. */
      size: string;
      accessMode: 'ReadWriteOnce' | 'ReadWriteOncePod' | 'ReadWriteMany';
    };

/** Requests and limits of one container, as Kubernetes quantities. @public */
export interface ResourceOptions {
  requests?: { cpu?: string; memory?: string };
  limits?: { cpu?: string; memory?: string };
}

/**
 * Runs the pods under Pod Security `restricted`.
 *
 * - `restricted`: as the image's non-root user.
 * - `arbitrary-uid`: as the user that the platform assigns, as on OpenShift.
 *
 * @public
 */
export type PodSecurity = 'restricted' | 'arbitrary-uid';

/** A Consul cluster with every choice made. @public */
export interface ConsulOptions {
  kind: 'consul';
  preset: 'course' | 'recommended';
  /** Odd, 1 to 9. */
  servers: number;
  image: string;
  persistence: PersistenceOptions;
  antiAffinity: {
    type: 'required' | 'preferred' | 'off';
    topologyKey: string;
  };
  /** Whether a pod that is shut down leaves the cluster first, and how long it may take over its end, in seconds. */
  leave: { enabled: boolean; gracePeriodSeconds: number };
  gossipEncryption: boolean;
  tls: boolean;
  acls: boolean;
  resources: ResourceOptions;
  /** A probe that asks the server itself and does not depend on a leader. */
  readinessProbe: boolean;
  podManagementPolicy: 'OrderedReady' | 'Parallel';
  publishNotReadyAddresses: boolean;
  /** Of autopilot; `0` is Consul's own default. */
  minQuorum: number;
  /** Value of the StatefulSet's annotation `stateful-apps.io/backup-schedule`. Default: no annotation. */
  backupSchedule?: string;
  /** Default: `restricted` with the preset `recommended`; with `course`, the image starts as root. */
  podSecurity?: PodSecurity;
}

/** What each identity of a web app serves. @public */
export type HtmlOptions =
  | { source: 'generated' }
  /** Pages by ordinal, in decimal: `{ "0": "<h1>..." }`. */
  | { source: 'inline'; pages: Record<string, string> }
  /** A repository with a folder for each ordinal, cloned by an init container. */
  | { source: 'git'; repository: string; ref?: string; image: string };

/** A web app of nginx with every choice made. @public */
export interface NginxOptions {
  kind: 'nginx';
  /** 1 to 50. */
  replicas: number;
  image: string;
  html: HtmlOptions;
  volume: Exclude<PersistenceOptions, { type: 'none' }>;
  resources: ResourceOptions;
  /** Default: the image starts as root. */
  podSecurity?: PodSecurity;
}

/** @public */
export type AppOptions = ConsulOptions | NginxOptions;

/**
 * How the catalog describes a component that no file in a repository
 * describes. It stands on the StatefulSet as JSON, where the catalog reads it.
 *
 * @public
 */
export interface EntityDescription {
  /** Entity reference of a group or user. */
  owner: string;
  title?: string;
  description?: string;
  /** Entity reference of a system. */
  system?: string;
}

/** @public */
export interface CreateAppRequest {
  ref: AppRef;
  /** The catalog entity that the StatefulSet points back at. */
  entityRef?: string;
  /** Only with an `entityRef` of a component: has the catalog know it from the StatefulSet. */
  entity?: EntityDescription;
  /** Owner of the app if the catalog does not have `entityRef` yet, as `kind:namespace/name`. */
  expectedOwner?: string;
  options: AppOptions;
}

/** @public */
export interface ObjectRef {
  apiVersion: string;
  kind: string;
  namespace?: string;
  name: string;
}

/** What a preflight looks at, in the order in which it tells. @public */
export type PreflightCheckName =
  | 'cluster'
  | 'namespace'
  | 'rights'
  | 'names'
  | 'entity'
  | 'change'
  | 'image'
  | 'nodes'
  | 'storage'
  | 'secrets'
  | 'admission'
  | 'backups';

/** @public */
export interface PreflightFinding {
  check: PreflightCheckName;
  /** Nothing is written where there is a `refusal`; `unknown` could not be checked. */
  level: 'pass' | 'warning' | 'unknown' | 'refusal';
  /** What was found, on which object. */
  sentence: string;
  /** What to do about it; left out where nothing need be done. */
  next?: string;
}

/** @public */
export interface PreflightReport {
  findings: PreflightFinding[];
  /** No finding is a refusal. */
  allowed: boolean;
}

/** What happened, or in a dry run would happen, to one object. @public */
export interface ObjectChange {
  object: ObjectRef;
  change: 'created' | 'changed' | 'unchanged' | 'deleted' | 'kept';
  /** Lines that begin with `+`, `-` or a blank, as a person reads a diff of YAML; values of Secrets are never in it. */
  diff: string[];
}

/** @public */
export interface CreateAppResult {
  dryRun: boolean;
  /**
   * - `done`: all objects are as asked for.
   * - `refused`: the preflight refuses; nothing was written.
   * - `failed`: a write was refused; `changes` tells what exists by now.
   */
  outcome: 'done' | 'refused' | 'failed';
  preflight: PreflightReport;
  /** In the order of writing. */
  changes: ObjectChange[];
  /** What a reader should know besides, one sentence each: for example that only the schema was checked, as the namespace does not exist yet. */
  notes: string[];
  /** Where it ended, why, and how to go on or remove what exists. */
  failure?: { object: ObjectRef; message: string; next: string };
}

/** @public */
export interface DeleteAppRequest {
  ref: AppRef;
  /** Whether the claims of its identities go too, and their data with them. */
  deleteClaims: boolean;
  deleteSecrets: boolean;
}

/** @public */
export interface DeleteAppResult {
  dryRun: boolean;
  outcome: 'done' | 'failed';
  /** Deleted and kept objects, claims and Secrets among them either way. */
  changes: ObjectChange[];
  failure?: { object: ObjectRef; message: string; next: string };
}

/** A storage class as a choice. @public */
export interface StorageClassChoice {
  name: string;
  isDefault: boolean;
  provisioner: string;
  bindingMode: 'Immediate' | 'WaitForFirstConsumer';
  reclaimPolicy: string;
}

/** A namespace as a choice. @public */
export interface NamespaceChoice {
  name: string;
  /** `false` where it is made along with the app; left out where it is not known. */
  exists?: boolean;
}

/** A cluster in which the caller may create apps. @public */
export interface ClusterChoice {
  name: string;
  title?: string;
  namespaces: NamespaceChoice[];
  /** Patterns such as `team-*`. Any matching namespace can be entered. Absent if there are none. */
  namespacePatterns?: string[];
  /** Nodes that pods can be scheduled on; left out where nodes may not be read. */
  schedulableNodes?: number;
  /** Left out where classes may not be read. */
  storageClasses?: StorageClassChoice[];
}

/** Answer of `GET /create/options`. @public */
export interface CreateOptionsView {
  clusters: ClusterChoice[];
  /** Why there is no cluster to choose, and what to change; left out where there is one. */
  message?: string;
}

/** Answer of `GET /apps/{cluster}/{namespace}/{name}/consul-members`. @public */
export interface ConsulMembersView {
  /** What `consul members` prints in one of the pods. */
  text: string;
  /** The pod that it ran in. */
  pod: string;
}

/** Answer of `GET /apps/{cluster}/{namespace}/{name}/consul-voters`. @public */
export interface ConsulVotersView {
  /** Names of the servers that vote, as `consul operator raft list-peers` has them in one of the pods; `(unknown)` of those that Consul has no name for. */
  voters: string[];
  /** The pod that it ran in. */
  pod: string;
}

/** A component that the StatefulSet of its app describes. @public */
export interface DescribedEntity {
  ref: AppRef;
  /** `component:namespace/name`, in lower case. */
  entityRef: string;
  description: EntityDescription;
  /** When the StatefulSet was made, ISO 8601; of several that describe one component the oldest does. */
  createdAt?: string;
}

/** Answer of `GET /entities`. @public */
export interface DescribedEntitiesView {
  items: DescribedEntity[];
  /** Whether these are all that there are: what is missing in a whole answer has gone. */
  complete: boolean;
  /** Of a cluster that is not read as a whole, entities may be missing. */
  clusters: ClusterStatusView[];
}
