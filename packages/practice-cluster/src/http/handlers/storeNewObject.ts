import { checkEscalation } from '../../machinery/access/checkEscalation';
import { apiErrors } from '../../machinery/apiErrors';
import { applyDefaults } from '../../machinery/defaults/applyDefaults';
import { NamespaceLifecycle } from '../../machinery/NamespaceLifecycle';
import { protectStorage } from '../../machinery/protectStorage';
import { validateObject } from '../../machinery/validation/validateObject';
import { KubeObject } from '../../types';
import { ResourceContext } from '../RequestContext';
import { routeErrors } from '../routeErrors';
import { WriteOptions } from './readWriteOptions';

/**
 * Admits and stores an object that a client has created or applied.
 *
 * @param track - Sets the field managers, after defaults are applied.
 */
export function storeNewObject(
  context: ResourceContext,
  { dryRun }: WriteOptions,
  object: KubeObject,
  track: (object: KubeObject) => void,
): KubeObject {
  const { definition, target, services, user } = context;
  const next = structuredClone(object);
  const { metadata } = next;
  if (definition.namespaced) {
    if (target.namespace === undefined) {
      throw routeErrors.methodNotAllowed();
    }
    if (metadata.namespace && metadata.namespace !== target.namespace) {
      throw apiErrors.badRequest(
        'the namespace of the provided object does not match the namespace sent on the request',
      );
    }
    metadata.namespace = target.namespace;
  }
  if (definition.subresources?.includes('status')) delete next.status;
  applyDefaults(definition.name, next);
  track(next);
  protectStorage(definition.name, next);
  checkEscalation(services.store, user, definition.name, next);
  validateObject(definition.name, next);
  if (metadata.namespace !== undefined) {
    NamespaceLifecycle.expectOpen(
      services.store,
      definition.name,
      metadata.namespace,
      metadata.name ?? '',
    );
  }
  return services.store.create(definition.name, next, { dryRun });
}
