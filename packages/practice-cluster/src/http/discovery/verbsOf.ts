import { ResourceDefinition } from '../../machinery/ResourceDefinition';
import { VIRTUAL_RESOURCES } from './virtualResources';

const READ = ['get', 'list', 'watch'];
const VERBS = [
  'create',
  'delete',
  'deletecollection',
  'get',
  'list',
  'patch',
  'update',
  'watch',
];

/** The verbs that a resource supports. */
export function verbsOf(definition: ResourceDefinition): string[] {
  if (VIRTUAL_RESOURCES.includes(definition)) return ['create'];
  if (definition.alwaysEmpty) return READ;
  return definition.name === 'namespaces'
    ? VERBS.filter(verb => verb !== 'deletecollection')
    : VERBS;
}
