import { ServiceUnavailableError } from '@backstage/errors';
import {
  AppRef,
  commonOwnership,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  ObjectRef,
  Ownership,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  CreateGateway,
  GatewayError,
  WRITABLE_RESOURCES,
  WritableResource,
} from '@stateful-apps/backstage-plugin-node';
import { KubeObject, readKubeObject } from './write/objects';

/** An object that may have to be deleted. */
export interface FoundObject {
  ref: ObjectRef;
  resource: WritableResource;
  object: KubeObject;
}

/** In the order of deletion, which is that of writing backwards. */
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

/** Every object that was made for the app, by its marks; of StatefulSets also one that only has its name. */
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
 * To whom what is left of an app belongs; to nobody where a StatefulSet stands.
 *
 * @throws ServiceUnavailableError where the cluster does not answer.
 */
export async function findLeftoverOwnership(
  gateway: CreateGateway,
  ref: AppRef,
): Promise<Ownership | undefined> {
  try {
    const left = await findObjects(gateway, ref, undefined);
    const stands = left.some(({ resource }) => resource === 'statefulsets');
    return stands
      ? undefined
      : commonOwnership(left.map(({ object }) => object));
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    throw new ServiceUnavailableError(
      `Cannot determine the former owner of ${stringifyAppRef(ref)}: ${
        error.message
      }`,
      error,
    );
  }
}
