import { ApiHolder } from '@backstage/core-plugin-api';
import { translationApiRef } from '@backstage/core-plugin-api/alpha';
import { CustomFieldValidator } from '@backstage/plugin-scaffolder-react';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  checkGitRepository,
  checkQuantity,
  normalizeQuantity,
} from '@stateful-apps/backstage-plugin-common/internal';
import { asTranslate, Translate } from '../../translations/Translate';
import { statefulAppsTranslationRef } from '../../translations/translationRef';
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
function translatorOf(apis: ApiHolder): Translate {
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
  const problem = checkQuantity(normalizeQuantity(value.size ?? ''), 'bytes');
  if (problem) field.addError(problem);
};

/** Whether a page or a repository is given where one is needed. */
export const validatePages: CustomFieldValidator<PagesValue, PagesOptions> = (
  value,
  field,
  { apiHolder },
) => {
  const t = translatorOf(apiHolder);
  if (value?.source === 'inline' && !Object.keys(value.pages ?? {}).length) {
    field.addError(t('create.pages.noPage'));
  }
  if (value?.source !== 'git') return;
  const problem = value.repository
    ? checkGitRepository(value.repository.trim())
    : t('create.pages.noRepository');
  if (problem) field.addError(problem);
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
