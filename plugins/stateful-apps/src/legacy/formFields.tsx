import {
  createScaffolderFieldExtension,
  FieldExtensionComponent,
} from '@backstage/plugin-scaffolder-react';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { lazy, Suspense } from 'react';
import {
  backupSchema,
  planSchema,
  validateBackup,
  validateConsent,
} from '../features/operations/forms/definitions';
import {
  appSchema,
  imageSchema,
  pagesSchema,
  placeSchema,
  preflightSchema,
  storageSchema,
} from '../features/scaffolder/schemas';
import {
  validateApp,
  validatePages,
  validatePlace,
  validatePreflight,
  validateStorage,
} from '../features/scaffolder/validate';
import {
  PagesValue,
  Place,
  PreflightValue,
  StorageValue,
} from '../features/scaffolder/values';
import { statefulAppsPlugin } from './plugin';

const LazyClusterNamespacePicker = lazy(() =>
  import('../features/scaffolder/ClusterNamespacePicker').then(module => ({
    default: module.ClusterNamespacePicker,
  })),
);
const LazyStatefulAppPicker = lazy(() =>
  import('../features/scaffolder/StatefulAppPicker').then(module => ({
    default: module.StatefulAppPicker,
  })),
);
const LazyOwnerPicker = lazy(() =>
  import('../features/owner/StatefulAppOwnerPicker').then(module => ({
    default: module.StatefulAppOwnerPicker,
  })),
);
const LazyStorageClassPicker = lazy(() =>
  import('../features/scaffolder/StorageClassPicker').then(module => ({
    default: module.StorageClassPicker,
  })),
);
const LazyIdentityPagesPicker = lazy(() =>
  import('../features/scaffolder/IdentityPagesPicker').then(module => ({
    default: module.IdentityPagesPicker,
  })),
);
const LazyResolvedImage = lazy(() =>
  import('../features/scaffolder/ResolvedImage').then(module => ({
    default: module.ResolvedImage,
  })),
);
const LazyBackupPicker = lazy(() =>
  import('../features/operations/forms/BackupPicker').then(module => ({
    default: module.BackupPicker,
  })),
);
const LazyPlanReview = lazy(() =>
  import('../features/operations/forms/PlanReview').then(module => ({
    default: module.PlanReview,
  })),
);
const LazyPreflightReview = lazy(() =>
  import('../features/scaffolder/PreflightReview').then(module => ({
    default: module.PreflightReview,
  })),
);

/** The field ClusterNamespacePicker; put it into `ScaffolderFieldExtensions`. @public */
export const ClusterNamespacePickerFieldExtension: FieldExtensionComponent<
  Place,
  {}
> = statefulAppsPlugin.provide(
  createScaffolderFieldExtension({
    name: 'ClusterNamespacePicker',
    component: props => (
      <Suspense fallback={null}>
        <LazyClusterNamespacePicker {...props} />
      </Suspense>
    ),
    validation: validatePlace,
    schema: placeSchema.schema,
  }),
);

/** The field StatefulAppPicker; put it into `ScaffolderFieldExtensions`. @public */
export const StatefulAppPickerFieldExtension: FieldExtensionComponent<
  Partial<AppRef>,
  {}
> = statefulAppsPlugin.provide(
  createScaffolderFieldExtension({
    name: 'StatefulAppPicker',
    component: props => (
      <Suspense fallback={null}>
        <LazyStatefulAppPicker {...props} />
      </Suspense>
    ),
    validation: validateApp,
    schema: appSchema.schema,
  }),
);

/** The field StorageClassPicker; put it into `ScaffolderFieldExtensions`. @public */
export const StorageClassPickerFieldExtension: FieldExtensionComponent<
  StorageValue,
  {}
> = statefulAppsPlugin.provide(
  createScaffolderFieldExtension({
    name: 'StorageClassPicker',
    component: props => (
      <Suspense fallback={null}>
        <LazyStorageClassPicker {...props} />
      </Suspense>
    ),
    validation: validateStorage,
    schema: storageSchema.schema,
  }),
);

/** The field IdentityPagesPicker; put it into `ScaffolderFieldExtensions`. @public */
export const IdentityPagesPickerFieldExtension: FieldExtensionComponent<
  PagesValue,
  {}
> = statefulAppsPlugin.provide(
  createScaffolderFieldExtension({
    name: 'IdentityPagesPicker',
    component: props => (
      <Suspense fallback={null}>
        <LazyIdentityPagesPicker {...props} />
      </Suspense>
    ),
    validation: validatePages,
    schema: pagesSchema.schema,
  }),
);

/** The field PreflightReview; put it into `ScaffolderFieldExtensions`. @public */
export const PreflightReviewFieldExtension: FieldExtensionComponent<
  PreflightValue,
  {}
> = statefulAppsPlugin.provide(
  createScaffolderFieldExtension({
    name: 'PreflightReview',
    component: props => (
      <Suspense fallback={null}>
        <LazyPreflightReview {...props} />
      </Suspense>
    ),
    validation: validatePreflight,
    schema: preflightSchema.schema,
  }),
);

/** The field StatefulAppImage; put it into `ScaffolderFieldExtensions`. @public */
export const StatefulAppImageFieldExtension: FieldExtensionComponent<
  string,
  {}
> = statefulAppsPlugin.provide(
  createScaffolderFieldExtension({
    name: 'StatefulAppImage',
    component: props => (
      <Suspense fallback={null}>
        <LazyResolvedImage {...props} />
      </Suspense>
    ),
    schema: imageSchema.schema,
  }),
);

/** The field StatefulAppOwnerPicker; put it into `ScaffolderFieldExtensions`. @public */
export const StatefulAppOwnerPickerFieldExtension: FieldExtensionComponent<
  string,
  {}
> = statefulAppsPlugin.provide(
  createScaffolderFieldExtension<string>({
    name: 'StatefulAppOwnerPicker',
    component: props => (
      <Suspense fallback={null}>
        <LazyOwnerPicker {...props} />
      </Suspense>
    ),
  }),
);

/** The field StatefulAppBackupPicker; put it into `ScaffolderFieldExtensions`. @public */
export const StatefulAppBackupPickerFieldExtension: FieldExtensionComponent<
  string,
  {}
> = statefulAppsPlugin.provide(
  createScaffolderFieldExtension({
    name: 'StatefulAppBackupPicker',
    component: props => (
      <Suspense fallback={null}>
        <LazyBackupPicker {...props} />
      </Suspense>
    ),
    validation: validateBackup,
    schema: backupSchema.schema,
  }),
);

/** The field StatefulAppPlanReview; put it into `ScaffolderFieldExtensions`. @public */
export const StatefulAppPlanReviewFieldExtension: FieldExtensionComponent<
  string,
  {}
> = statefulAppsPlugin.provide(
  createScaffolderFieldExtension({
    name: 'StatefulAppPlanReview',
    component: props => (
      <Suspense fallback={null}>
        <LazyPlanReview {...props} />
      </Suspense>
    ),
    validation: validateConsent,
    schema: planSchema.schema,
  }),
);
