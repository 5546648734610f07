/**
 * Scaffolder actions that create, check, repair, back up, restore and delete
 * stateful apps.
 *
 * @packageDocumentation
 */
export { scaffolderModuleStatefulApps as default } from './module';
