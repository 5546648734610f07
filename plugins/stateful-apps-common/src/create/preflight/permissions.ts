import { AppManifests } from '../manifests';
import { listNeededObjects } from './listNeededObjects';
import { NeededRight } from './NeededRight';

const VERBS = ['get', 'create', 'patch'] as const;

function groupOf(apiVersion: string): string {
  return apiVersion.includes('/') ? apiVersion.split('/')[0] : '';
}

/**
 * The rights that creating an app takes: to look at each kind of its objects
 * and to apply them, which is to create and to patch. Role and RoleBinding
 * also take what the Role grants, as nobody may give what they do not have.
 *
 * @param createNamespace - whether the namespace is to be made first.
 * @public
 */
export function listNeededRights(
  manifests: AppManifests,
  createNamespace: boolean,
): NeededRight[] {
  const rights = new Map<string, NeededRight>();
  const add = (right: NeededRight) =>
    rights.set(JSON.stringify(Object.values(right)), right);
  for (const { apiVersion, kind, namespace } of listNeededObjects(manifests)) {
    const resource = `${kind.toLowerCase()}s`;
    for (const verb of VERBS) {
      add({ verb, group: groupOf(apiVersion), resource, namespace });
    }
  }
  for (const object of manifests.objects) {
    if (object.kind !== 'Role') continue;
    for (const verb of ['get', 'list'] as const) {
      add({
        verb,
        group: '',
        resource: 'pods',
        namespace: object.metadata.namespace,
      });
    }
  }
  if (createNamespace) {
    const { namespace } = manifests.objects[0].metadata;
    for (const verb of VERBS) {
      // Kubernetes judges what is done to a namespace as if it were done in it,
      // so that a RoleBinding there may allow it; there is none before it exists.
      add({
        verb,
        group: '',
        resource: 'namespaces',
        ...(verb !== 'create' && { namespace }),
      });
    }
  }
  return [...rights.values()];
}
