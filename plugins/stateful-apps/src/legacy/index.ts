export {
  EntityStatefulCard,
  EntityStatefulContent,
  StatefulAppsPage,
  statefulAppsPlugin,
  StatefulTabLink,
} from './plugin';
export {
  ClusterNamespacePickerFieldExtension,
  IdentityPagesPickerFieldExtension,
  PreflightReviewFieldExtension,
  StatefulAppOwnerPickerFieldExtension,
  StatefulAppPickerFieldExtension,
  StorageClassPickerFieldExtension,
} from './formFields';
export type { PagesValue } from '../scaffolder/PagesValue';
export type { Place } from '../scaffolder/Place';
export type { PreflightValue } from '../features/scaffolder/values';
export type { StorageValue } from '../scaffolder/StorageValue';
export { isStatefulAppsAvailable } from '../isStatefulAppsAvailable';
export * from '../api';
