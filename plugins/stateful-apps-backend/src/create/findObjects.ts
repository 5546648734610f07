import { ServiceUnavailableError } from '@backstage/errors';
import {
  AppRef,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  ObjectRef,
} from '@stateful-apps/backstage-plugin-common';
import { formatAppName } from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  GatewayError,
  WRITABLE_RESOURCES,
  WritableResource,
} from '@stateful-apps/backstage-plugin-node';
import { commonOwnership, Ownership } from '@stateful-apps/engine/create';
import { KubeObject, readKubeObject } from '../gateway/kubeObject';

/** An object that may have to be deleted. */
export interface FoundObject {
  ref: ObjectRef;
  resource: WritableResource;
  object: KubeObject;
}

/** In the order of deletion, which is the reverse of creation. */
const RESOURCES: readonly WritableResource[] = [
  'statefulsets',
  'poddisruptionbudgets',
  'services',
  'configmaps',
  'rolebindings',
  'roles',
  'serviceaccounts',
  'secrets',
  'persistentvolumeclaims',
];

/**
 * Finds the app's objects by their labels. The StatefulSet is found by name,
 * even if this plugin did not create it.
 */
export async function findObjects(
  gateway: CreateGateway,
  { cluster, namespace, name }: AppRef,
  signal: AbortSignal | undefined,
): Promise<FoundObject[]> {
  const labels = { [LABEL_MANAGED_BY]: MANAGED_BY, [LABEL_INSTANCE]: name };
  const found = await Promise.all(
    RESOURCES.map(async resource => {
      const objects =
        resource === 'statefulsets'
          ? [
              await gateway.getObject(
                { cluster, resource, namespace, name },
                { signal },
              ),
            ].filter(it => it !== undefined)
          : await gateway.listObjects(
              { cluster, resource, namespace, labels },
              { signal },
            );
      return objects
        .map(raw => toFound(resource, readKubeObject(raw)))
        .sort((a, b) => (a.ref.name < b.ref.name ? -1 : 1));
    }),
  );
  return found.flat();
}

function toFound(resource: WritableResource, object: KubeObject): FoundObject {
  const { group, version, kind } = WRITABLE_RESOURCES[resource];
  const { namespace, name } = object.metadata;
  const apiVersion = group ? `${group}/${version}` : version;
  return { ref: { apiVersion, kind, namespace, name }, resource, object };
}

/**
 * The ownership of the objects that a deleted app left behind; `undefined` if a
 * StatefulSet exists.
 *
 * @throws ServiceUnavailableError if the cluster does not respond.
 */
export async function findLeftoverOwnership(
  gateway: CreateGateway,
  ref: AppRef,
): Promise<Ownership | undefined> {
  try {
    const left = await findObjects(gateway, ref, undefined);
    const hasStatefulSet = left.some(
      ({ resource }) => resource === 'statefulsets',
    );
    return hasStatefulSet
      ? undefined
      : commonOwnership(left.map(({ object }) => object));
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    throw new ServiceUnavailableError(
      `Cannot determine the former owner of ${formatAppName(ref)}: ${error.message}`,
      error,
    );
  }
}
