import { FormFieldBlueprint } from '@backstage/plugin-scaffolder-react/alpha';

// The blueprint of form fields is still alpha; it is used in this file only.

/** The scaffolder fields for creating and choosing apps. */
export const formFieldExtensions = [
  FormFieldBlueprint.make({
    name: 'cluster-namespace-picker',
    params: {
      field: () =>
        import('./features/scaffolder/clusterNamespaceField').then(
          module => module.clusterNamespaceField,
        ),
    },
  }),
  FormFieldBlueprint.make({
    name: 'stateful-app-picker',
    params: {
      field: () =>
        import('./features/scaffolder/appField').then(
          module => module.appField,
        ),
    },
  }),
  FormFieldBlueprint.make({
    name: 'owner-picker',
    params: {
      field: () =>
        import('./features/owner/ownerField').then(module => module.ownerField),
    },
  }),
  FormFieldBlueprint.make({
    name: 'storage-class-picker',
    params: {
      field: () =>
        import('./features/scaffolder/storageClassField').then(
          module => module.storageClassField,
        ),
    },
  }),
  FormFieldBlueprint.make({
    name: 'identity-pages-picker',
    params: {
      field: () =>
        import('./features/scaffolder/pagesField').then(
          module => module.pagesField,
        ),
    },
  }),
  FormFieldBlueprint.make({
    name: 'preflight-review',
    params: {
      field: () =>
        import('./features/scaffolder/preflightField').then(
          module => module.preflightField,
        ),
    },
  }),
  FormFieldBlueprint.make({
    name: 'image',
    params: {
      field: () =>
        import('./features/scaffolder/imageField').then(
          module => module.imageField,
        ),
    },
  }),
  FormFieldBlueprint.make({
    name: 'backup-picker',
    params: {
      field: () =>
        import('./features/operations/forms/fields').then(
          module => module.backupField,
        ),
    },
  }),
  FormFieldBlueprint.make({
    name: 'plan-review',
    params: {
      field: () =>
        import('./features/operations/forms/fields').then(
          module => module.planField,
        ),
    },
  }),
];
