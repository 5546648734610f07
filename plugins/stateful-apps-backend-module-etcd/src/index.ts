/**
 * Adds member health for etcd to the stateful apps backend.
 *
 * @packageDocumentation
 */
export { statefulAppsModuleEtcd as default } from './module';
