import { ApiHolder } from '@backstage/core-plugin-api';
import { translationApiRef } from '@backstage/core-plugin-api/alpha';
import { CustomFieldValidator } from '@backstage/plugin-scaffolder-react';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  checkNamespaceName,
  checkObjectName,
  normalizeQuantity,
} from '@stateful-apps/backstage-plugin-common/internal';
import { statefulAppsApiRef } from '../../api/StatefulAppsApi';
import { asTranslate, Translate } from '../../translations/Translate';
import { statefulAppsTranslationRef } from '../../translations/translationRef';
import { gitProblem, sizeProblem } from './problems';
import { readPath } from './readPath';
import {
  AppPickerOptions,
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

/** Why a size expands no PVC of an app. Without a plan, the task reports any problem. */
async function expansionProblem(
  apis: ApiHolder,
  app: AppRef,
  typed: { size: string; template: string },
): Promise<string | undefined> {
  const invalid = sizeProblem(typed);
  if (invalid) return invalid;
  const { size, template } = typed;
  const plan = await apis
    .get(statefulAppsApiRef)
    ?.getRepairPlan(app, {
      repair: 'expand-volumes',
      size: normalizeQuantity(size),
      ...(template && { template }),
    })
    .catch(() => undefined);
  return plan?.guards.find(it => it.isUnchanged)?.sentence;
}

/** Whether an app is chosen, and the size at `sizeField` would expand its PVCs. */
export const validateApp: CustomFieldValidator<
  Partial<AppRef>,
  AppPickerOptions
> = async (value, field, { apiHolder, formData, uiSchema }) => {
  const t = translatorOf(apiHolder);
  if (!value?.name) {
    field.addError(t('create.app.choose'));
    return;
  }
  const { sizeField, templateField } = uiSchema?.['ui:options'] ?? {};
  const [size, template] = [sizeField, templateField].map(path =>
    String((path && readPath(formData, path)) ?? '').trim(),
  );
  const problem =
    size &&
    (await expansionProblem(apiHolder, value as AppRef, { size, template }));
  if (problem) field.addError(t('create.app.size', { problem }));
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
