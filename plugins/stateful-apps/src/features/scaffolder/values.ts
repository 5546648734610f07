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
