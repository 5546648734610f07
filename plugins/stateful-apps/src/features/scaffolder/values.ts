import { PersistenceOptions } from '@stateful-apps/backstage-plugin-common';

/** Where an app shall run: the value of the field ClusterNamespacePicker. @public */
export interface Place {
  cluster?: string;
  namespace?: string;
}

/** The value of the field IdentityPagesPicker: what each identity serves, which may not be complete yet. @public */
export interface PagesValue {
  source?: 'generated' | 'inline' | 'git';
  /** Of `inline`: html by ordinal. */
  pages?: Record<string, string>;
  /** Of `git`. */
  repository?: string;
  ref?: string;
}

/** `ui:options` of the field IdentityPagesPicker. */
export interface PagesOptions {
  /** Path of the number of identities in the form's data; `replicas` if left out. */
  replicasField?: string;
}

/** The value of the field StorageClassPicker: `PersistenceOptions` that may not be complete yet. @public */
export interface StorageValue {
  type?: PersistenceOptions['type'];
  storageClass?: string;
  size?: string;
  accessMode?: 'ReadWriteOnce' | 'ReadWriteOncePod' | 'ReadWriteMany';
}

/** `ui:options` of the field StorageClassPicker. */
export interface StorageOptions {
  /** Path of the cluster's name in the form's data; `place.cluster` if left out. */
  clusterField?: string;
  /** The ways to keep data that the app can have; all if left out. */
  types?: Array<PersistenceOptions['type']>;
  /** The size that is proposed; `1Gi` if left out. */
  size?: string;
}

/** The actions whose inputs can be looked at beforehand. */
export type CreateActionId =
  | 'stateful-apps:nginx:create'
  | 'stateful-apps:consul:create';

/**
 * An action's input with paths of the form's data in braces, such as
 * `{ cluster: '{place.cluster}', entityRef: 'component:default/{name}' }`.
 */
export interface InputTemplate {
  [field: string]: string | InputTemplate;
}

/** `ui:options` of the field PreflightReview. */
export interface PreflightOptions {
  action?: CreateActionId;
  input?: InputTemplate;
  /**
   * Fields of the input that are left out once the form has what is named here,
   * such as `{ entity: '{repository}' }`.
   */
  unless?: InputTemplate;
}

/** The value of the field; `unknown` where it could not be looked at. @public */
export type PreflightValue = 'allowed' | 'refused' | 'unknown';
