import { AppOptions } from './appOptions';
import { ClusterStatusView } from './fleet';
import { AppRemains } from './leftovers';
import { AppRef, ObjectRef } from './ref';

/**
 * Requests and responses for the preflight, creation and deletion of an app.
 * They never contain secrets.
 */

/**
 * Catalog fields for a component that has no catalog-info.yaml. They are stored
 * as JSON on the StatefulSet, where the catalog reads them.
 *
 * @public
 */
export interface EntityDescription {
  /** Entity reference of a group or user. */
  owner: string;
  /** @remarks `minLength: 1, maxLength: 100` */
  title?: string;
  /** @remarks `minLength: 1, maxLength: 500` */
  description?: string;
  /** Entity reference of a system. */
  system?: string;
  /** Default: `experimental`. */
  lifecycle?: string;
  tags?: string[];
}

/** At most 1 MiB. @public */
export interface CreateAppRequest {
  ref: AppRef;
  /** The catalog entity to link the StatefulSet to. @remarks `example: component:default/web` */
  entityRef?: string;
  /**
   * Registers the entity in the catalog from the StatefulSet. Requires an
   * `entityRef` of a component.
   */
  entity?: EntityDescription;
  /**
   * The owner of the app if the catalog does not have entityRef yet. Its form is
   * `kind:namespace/name`.
   */
  expectedOwner?: string;
  /** What to do if the StatefulSet exists. The default is `update`. */
  ifExists?: 'update' | 'refuse';
  /**
   * With `refuse`, a retry with the same ID may continue the app that it created.
   * @remarks `maxLength: 128`
   */
  taskId?: string;
  /**
   * The images that the caller did not choose. If they have the built-in default, an existing
   * app keeps its own, and a new app gets those of `statefulApps.create.defaultImages`.
   */
  defaultedImages?: Array<'app' | 'git'>;
  /**
   * The options that the caller chose, such as `servers` or `leave.enabled`. The
   * others hold defaults, in whose place an existing app keeps its own values. The
   * default is all in `options`.
   * @remarks `maxItems: 64, items: { maxLength: 64 }`
   */
  given?: string[];
  /** Consent to lose the pages on the volumes of an existing or deleted nginx. */
  overwritePages?: boolean;
  options: AppOptions;
}

/** The preflight checks, in the order in which they are reported. @public */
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
  /**
   * A `refusal` prevents all writes. `unknown` means that the check could not
   * run.
   */
  level: 'pass' | 'warning' | 'unknown' | 'refusal';
  /** What was found, on which object. */
  sentence: string;
  /** How to fix it. Absent if no action is needed. */
  next?: string;
  /** The page of the existing app, from the root of Backstage. */
  page?: string;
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
  /**
   * A YAML diff: each line begins with `+`, `-` or a space. It never contains
   * the values of Secrets.
   */
  diff: string[];
}

/** @public */
export interface CreateAppResult {
  dryRun: boolean;
  /**
   * - `done`: all objects match the request.
   * - `refused`: the preflight failed; nothing was written.
   * - `failed`: a write was rejected; `changes` lists what exists so far.
   */
  outcome: 'done' | 'refused' | 'failed';
  preflight: PreflightReport;
  /** For Consul, unless refused: what the app has. An existing app keeps what the request omits. */
  security?: { tls: boolean; acls: boolean };
  /** In the order in which they are written. */
  changes: ObjectChange[];
  /**
   * Additional notes, one sentence each. For example, only the schema was
   * checked because the namespace does not exist yet.
   */
  notes: string[];
  /** The object that failed, the cause, and how to continue or clean up. */
  failure?: WriteFailure;
}

/** The object that failed, the cause, and how to continue or clean up. @public */
export type WriteFailure = { object: ObjectRef; message: string; next: string };

/** @public */
export interface DeletionChoices {
  /** Also deletes the PVCs, and with them the data on their volumes. */
  deleteClaims: boolean;
  /**
   * Accepts the loss of data that no PVC keeps. Without it, the deletion of an app
   * without PVCs fails, unless the app serves generated pages.
   */
  deleteData?: boolean;
  deleteSecrets: boolean;
}

/** @public */
export interface DeleteAppRequest extends DeletionChoices {
  ref: AppRef;
}

/** @public */
export interface DeleteAppResult {
  dryRun: boolean;
  outcome: 'done' | 'failed';
  /** Which data the deletion destroys. Absent if it destroys none. */
  loss?: string;
  /** What to do afterwards in the tool that deploys the app, in order. */
  followUp?: string[];
  /** What outlasts the deletion. Absent if it failed. */
  remains?: AppRemains;
  /** Deleted and kept objects, always including PVCs and Secrets. */
  changes: ObjectChange[];
  failure?: WriteFailure;
}

/** A StorageClass that the caller can select. @public */
export interface StorageClassChoice {
  name: string;
  isDefault: boolean;
  provisioner: string;
  bindingMode: 'Immediate' | 'WaitForFirstConsumer';
  reclaimPolicy: string;
}

/** A namespace that the caller can select. @public */
export interface NamespaceChoice {
  name: string;
  /** `false` if it is created with the app. Absent if unknown. */
  exists?: boolean;
}

/** A cluster in which the caller may create apps. @public */
export interface ClusterChoice {
  name: string;
  title?: string;
  namespaces: NamespaceChoice[];
  /** Patterns such as `team-*`. Any matching namespace can be entered. Absent if there are none. */
  namespacePatterns?: string[];
  /**
   * The number of schedulable nodes. Absent without permission to list nodes.
   */
  schedulableNodes?: number;
  /** Absent without permission to list StorageClasses. */
  storageClasses?: StorageClassChoice[];
}

/** Response of `GET /create/options`. @public */
export interface CreateOptionsView {
  clusters: ClusterChoice[];
  /**
   * Why no cluster is available, and how to fix that. Absent if `clusters` is
   * not empty.
   */
  message?: string;
  /** The images of `statefulApps.create.defaultImages`. Absent if that is not set. */
  defaultImages?: { consul?: string; nginx?: string; git?: string };
}

/** Response of `GET /apps/{cluster}/{namespace}/{name}/consul-members`. @public */
export interface ConsulMembersView {
  /** What `consul members` prints in one of the pods. */
  text: string;
  /** The pod in which the command ran. */
  pod: string;
}

/** Response of `GET /apps/{cluster}/{namespace}/{name}/consul-voters`. @public */
export interface ConsulVotersView {
  /**
   * Names of the voters, from `consul operator raft list-peers` in one of the
   * pods. Consul reports a voter without a name as `(unknown)`.
   */
  voters: string[];
  /** The pod in which the command ran. */
  pod: string;
}

/** A catalog component that is described on its StatefulSet. @public */
export interface DescribedEntity {
  ref: AppRef;
  /** `component:namespace/name`, in lower case. @remarks `example: component:default/web` */
  entityRef: string;
  description: EntityDescription;
  /**
   * When the StatefulSet was created, ISO 8601. If several describe one
   * component, the oldest wins.
   */
  createdAt?: string;
}

/** Response of `GET /entities`. @public */
export interface DescribedEntitiesView {
  items: DescribedEntity[];
  /**
   * Whether `items` is complete. Only then does a missing entity mean that it
   * was deleted.
   * False if a cluster with app creation enabled is not listed or not fully
   * read, an app was just discovered, or the caller cannot read every app.
   */
  complete: boolean;
  /**
   * The clusters that make `complete` false. `items` is complete for all others.
   * Absent if there are none, or if the caller cannot read every app.
   */
  incompleteClusters?: string[];
  /** Entities may be missing for a cluster that is not fully readable. */
  clusters: ClusterStatusView[];
}

/** What the backend found out for a plan that changes an app's settings, image or certificate. */
export interface ChangeFacts {
  /** Why the change cannot be made, and the fix. */
  refusal?: string;
  warnings?: string[];
  current?: AppOptions;
  /** For `update`: the result of a dry run. */
  update?: {
    wanted: AppOptions;
    replacesPods: boolean;
    changes: ObjectChange[];
    /** The pod template afterwards. */
    template?: unknown;
    /** The edited fields that the change cannot keep. */
    overwritten?: string[];
  };
  /** For `scale`: whether new replicas would fail without further pages in the ConfigMap. */
  lacksPages?: boolean;
}
