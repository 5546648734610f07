/**
 * Provides catalog components for stateful apps, and declares their
 * annotations.
 *
 * @packageDocumentation
 */
export { catalogModuleStatefulAppsAnnotations } from './catalogModuleStatefulAppsAnnotations';
export { catalogModuleStatefulApps as default } from './module';
