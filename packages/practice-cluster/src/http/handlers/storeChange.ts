import { checkEscalation } from '../../machinery/access/checkEscalation';
import { apiErrors } from '../../machinery/apiErrors';
import { applyDefaults } from '../../machinery/defaults/applyDefaults';
import { FieldError } from '../../machinery/validation/FieldError';
import { invalidObject } from '../../machinery/validation/invalidObject';
import { validateObject } from '../../machinery/validation/validateObject';
import { KubeObject } from '../../types';
import { ResourceContext } from '../RequestContext';
import { WriteOptions } from './readWriteOptions';

/**
 * Admits and stores a changed object. Only the `status` subresource writes
 * `status`, and it writes nothing else.
 *
 * @param track - Sets the field managers, after defaults are applied.
 */
export function storeChange(
  context: ResourceContext,
  { dryRun }: WriteOptions,
  { current, wanted }: { current: KubeObject; wanted: KubeObject },
  track: (next: KubeObject) => void,
): KubeObject {
  const { definition, target, services, user } = context;
  const resource = definition.name;
  checkIdentity(wanted, current, target);
  const { uid, resourceVersion } = wanted.metadata;
  if (target.verb === 'patch' && uid && uid !== current.metadata.uid) {
    throw invalidObject(resource, current.metadata.name, [
      FieldError.invalid('metadata.uid', uid, 'field is immutable'),
    ]);
  }
  const next = structuredClone(mix(context, wanted, current));
  if (!target.subresource) keepAllocated(resource, next, current);
  applyDefaults(resource, next);
  track(next);
  checkEscalation(services.store, user, resource, next);
  validateObject(resource, next, current);
  return services.store.update(
    resource,
    target.namespace,
    current.metadata.name,
    draft => {
      for (const field of Object.keys(draft)) delete draft[field];
      Object.assign(draft, next);
    },
    { uid: uid || undefined, resourceVersion: resourceVersion || undefined },
    { dryRun },
  );
}

/** Takes from the client's object only the fields that this path may write. */
function mix(
  { definition, target }: ResourceContext,
  wanted: KubeObject,
  current: KubeObject,
): KubeObject {
  if (target.subresource === 'status') {
    const { managedFields } = wanted.metadata;
    return {
      ...current,
      metadata: { ...current.metadata, managedFields },
      status: wanted.status,
    };
  }
  if (target.subresource === 'finalize') {
    return { ...current, spec: wanted.spec };
  }
  return definition.subresources?.includes('status')
    ? { ...wanted, status: current.status }
    : { ...wanted };
}

function checkIdentity(
  { metadata }: KubeObject,
  current: KubeObject,
  { namespace, verb }: ResourceContext['target'],
) {
  if (metadata.name !== current.metadata.name) {
    throw apiErrors.badRequest(
      metadata.name
        ? `the name of the object (${metadata.name}) does not match the name on the URL (${current.metadata.name})`
        : `name of the object is required`,
    );
  }
  if (
    namespace !== undefined &&
    metadata.namespace &&
    current.metadata.namespace &&
    metadata.namespace !== current.metadata.namespace
  ) {
    throw apiErrors.badRequest(
      verb === 'update'
        ? `the namespace of the object (${metadata.namespace}) does not match the namespace on the URL (${namespace})`
        : 'the namespace of the provided object does not match the namespace sent on the request',
    );
  }
}

/** A PUT may leave out what the server allocated. */
function keepAllocated(
  resource: string,
  next: KubeObject,
  current: KubeObject,
) {
  if (resource === 'namespaces') {
    next.spec = { ...next.spec, finalizers: current.spec.finalizers };
  }
  if (resource !== 'services') return;
  next.spec ??= {};
  next.spec.clusterIP ||= current.spec.clusterIP;
  for (const field of ['clusterIPs', 'ipFamilies', 'ipFamilyPolicy']) {
    next.spec[field] ??= current.spec[field];
  }
}
