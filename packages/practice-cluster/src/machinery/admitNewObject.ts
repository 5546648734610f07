import { KubeObject, ObjectStore, Random } from '../types';
import { allocateClusterIp } from './allocateClusterIp';
import { mountAccountToken } from './mountAccountToken';

const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';

/**
 * What a new object gets from the state of the cluster: a Service its address,
 * a PVC the default storage class, a pod the token of its ServiceAccount, a
 * namespace the finalizer that lets it be emptied first.
 */
export function admitNewObject(
  store: Pick<ObjectStore, 'list'>,
  random: Random,
  resource: string,
  object: KubeObject,
): void {
  if (resource === 'services') {
    allocateClusterIp(object, store.list('services'), random);
  }
  if (resource === 'pods') {
    const { namespace } = object.metadata;
    mountAccountToken(object, store.list('serviceaccounts', namespace));
  }
  if (resource === 'namespaces') {
    object.spec.finalizers ??= ['kubernetes'];
  }
  if (
    resource === 'persistentvolumeclaims' &&
    object.spec.storageClassName === undefined
  ) {
    const defaultClass = store
      .list('storageclasses')
      .find(({ metadata }) => metadata.annotations?.[DEFAULT_CLASS] === 'true');
    if (defaultClass) object.spec.storageClassName = defaultClass.metadata.name;
  }
}
