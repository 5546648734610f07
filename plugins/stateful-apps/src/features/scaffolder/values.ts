import { PersistenceOptions } from '@stateful-apps/backstage-plugin-common';

/** The value of the ClusterNamespacePicker field. @public */
export interface Place {
  cluster?: string;
  namespace?: string;
}

/** The value of the IdentityPagesPicker field. It can be incomplete. @public */
export interface PagesValue {
  source?: 'generated' | 'inline' | 'git';
  /** For `inline`: the HTML of each page, by ordinal. */
  pages?: Record<string, string>;
  /** For `git`: the repository URL. */
  repository?: string;
  ref?: string;
}

/** `ui:options` of the field IdentityPagesPicker. */
export interface PagesOptions {
  /** Path of the replica count in the form data. Default: `replicas`. */
  replicasField?: string;
}

/** The value of the field StorageClassPicker: `PersistenceOptions` that may not be complete yet. @public */
export interface StorageValue {
  type?: PersistenceOptions['type'];
  storageClass?: string;
  size?: string;
  accessMode?: 'ReadWriteOnce' | 'ReadWriteOncePod' | 'ReadWriteMany';
}

/** `ui:options` that the fields about a cluster share. */
export interface RenderOptions {
  /** Path of a form value that, if set, means that the app is only rendered. The field then needs no access to a cluster. */
  renderField?: string;
}

/** `ui:options` of the field StorageClassPicker. */
export interface StorageOptions extends RenderOptions {
  /** Path of the cluster name in the form data. Default: `place.cluster`. */
  clusterField?: string;
  /** The storage types to offer. Default: all. */
  types?: Array<PersistenceOptions['type']>;
  /** Path of a form value that reveals the access mode and the StorageClass's details. Default: always shown. */
  detailsField?: string;
  /** The initial size. Default: `1Gi`. */
  size?: string;
}

/** `ui:options` of the field StatefulAppPicker. */
export interface AppPickerOptions {
  /** Path of a new size for the app's PVCs in the form data. The field then refuses a size that expands none. */
  sizeField?: string;
  /** Path of the name of the PVC template that `sizeField` concerns. */
  templateField?: string;
}

/** `ui:options` of the field StatefulAppImage. */
export interface ImageOptions {
  /** Whose default image applies. Default: `consul`. */
  kind?: 'consul' | 'nginx';
  /** Path of the typed image or version in the form data. Default: `image`. */
  imageField?: string;
}

/** The actions that have preflight checks. */
export type CreateActionId =
  'stateful-apps:nginx:create' | 'stateful-apps:consul:create';

/**
 * An action's input with paths of the form's data in braces, such as
 * `{ cluster: '{place.cluster}', entityRef: 'component:default/{name}' }`.
 */
export interface InputTemplate {
  [field: string]: string | string[] | InputTemplate;
}

/** `ui:options` of the field PreflightReview. */
export interface PreflightOptions extends RenderOptions {
  action?: CreateActionId;
  input?: InputTemplate;
  /**
   * Input fields to omit if the named form value is set, such as
   * `{ entity: '{repository}' }`.
   */
  unless?: InputTemplate;
  /** The form's labels for error messages, by the path in `input`, such as `{ 'resources.requests.cpu': 'CPU request' }`. */
  labels?: Record<string, string>;
}

/**
 * The value of the PreflightReview field. `unknown` means that the checks could
 * not run.
 *
 * @public
 */
export type PreflightValue = 'allowed' | 'refused' | 'unknown';
