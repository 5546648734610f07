import { ApiHolder } from '@backstage/core-plugin-api';
import { translationApiRef } from '@backstage/core-plugin-api/alpha';
import { CustomFieldValidator } from '@backstage/plugin-scaffolder-react';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  checkNamespaceName,
  checkObjectName,
} from '@stateful-apps/backstage-plugin-common/internal';
import { asTranslate, Translate } from '../../translations/Translate';
import { statefulAppsTranslationRef } from '../../translations/translationRef';
import { gitProblem, sizeProblem } from './problems';
import { readPath } from './readPath';
import {
  PagesOptions,
  PagesValue,
  Place,
  PreflightOptions,
  PreflightValue,
  StorageOptions,
  StorageValue,
} from './values';

/**
 * Translates messages outside React components.
 *
 * @throws Error while the user's language is still loading.
 */
export function translatorOf(apis: ApiHolder): Translate {
  const snapshot = apis
    .get(translationApiRef)
    ?.getTranslation(statefulAppsTranslationRef);
  if (!snapshot?.ready) {
    throw new Error('The plugin translations have not loaded yet. Try again.');
  }
  return asTranslate(snapshot.t);
}

/** Whether a cluster and a namespace are chosen. */
export const validatePlace: CustomFieldValidator<Place> = (
  value,
  field,
  { apiHolder },
) => {
  const t = translatorOf(apiHolder);
  if (!value?.cluster) field.addError(t('create.place.chooseCluster'));
  else if (!value.namespace) field.addError(t('create.place.chooseNamespace'));
  const problem = value?.namespace && checkNamespaceName(value.namespace);
  if (problem) field.addError(problem);
};

/** Whether an app is chosen. */
export const validateApp: CustomFieldValidator<Partial<AppRef>> = (
  value,
  field,
  { apiHolder },
) => {
  if (!value?.name)
    field.addError(translatorOf(apiHolder)('create.app.choose'));
};

/** Whether a storage type is chosen, and the PVC size is valid. */
export const validateStorage: CustomFieldValidator<
  StorageValue,
  StorageOptions
> = (value, field, { apiHolder }) => {
  const t = translatorOf(apiHolder);
  if (!value?.type) field.addError(t('create.storage.choose'));
  if (value?.type !== 'claim') return;
  const size = sizeProblem(value);
  if (size) field.addError(`${t('create.storage.size')}: ${size}`);
  const name =
    value.storageClass && checkObjectName(value.storageClass.toLowerCase());
  if (name) field.addError(`${t('create.storage.typedClass')}: ${name}`);
};

/** Whether the chosen source has valid pages or a valid repository. */
export const validatePages: CustomFieldValidator<
  PagesValue,
  PagesOptions
> = async (value, field, { apiHolder, formData, uiSchema }) => {
  const t = translatorOf(apiHolder);
  if (value?.source === 'inline') {
    // The old frontend system loads validators with the app, and this check needs an HTML parser.
    const { pageProblems } = await import('./pageProblems');
    const path = uiSchema?.['ui:options']?.replicasField ?? 'replicas';
    const replicas = Number(readPath(formData, path) ?? Infinity);
    for (const problem of pageProblems(value.pages ?? {}, replicas, t))
      field.addError(problem);
  }
  if (value?.source !== 'git') return;
  if (!value.repository?.trim()) field.addError(t('create.pages.noRepository'));
  for (const name of ['repository', 'ref'] as const) {
    const problem = gitProblem(value, name);
    if (problem) field.addError(problem);
  }
};

/** Whether the preflight refuses nothing. */
export const validatePreflight: CustomFieldValidator<
  PreflightValue,
  PreflightOptions
> = (value, field, { apiHolder }) => {
  if (value === 'refused') {
    field.addError(translatorOf(apiHolder)('create.preflight.refusedError'));
  }
};
