import {
  AppRef,
  LABEL_INSTANCE,
  LABEL_MANAGED_BY,
  MANAGED_BY,
  ObjectRef,
} from '@stateful-apps/backstage-plugin-common';
import {
  CreateGateway,
  WRITABLE_RESOURCES,
  WritableResource,
} from '@stateful-apps/backstage-plugin-node';
import { KubeObject, readKubeObject } from './write/KubeObject';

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
