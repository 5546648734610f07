export * from './api';
export { isStatefulAppsAvailable } from './isStatefulAppsAvailable';
export { statefulAppsPlugin as default } from './plugin';
export { statefulAppsTranslationRef } from './translations/translationRef';
