import { ObjectRef, PreflightFinding } from '../../model';
import { AppManifests } from '../manifests';
import { PreflightFacts } from './PreflightFacts';

/** A right in the words of a SelfSubjectAccessReview. @public */
export interface NeededRight {
  verb: 'get' | 'list' | 'create' | 'patch';
  /** `''` for the core group. */
  group: string;
  /** Plural, in lower case. */
  resource: string;
  /** Left out for cluster-scoped resources; of what is done to a namespace, itself. */
  namespace?: string;
}

/**
 * Every object of which an app consists, its Secrets first, in the order of
 * writing.
 *
 * @public
 */
export function listNeededObjects(manifests: AppManifests): ObjectRef[] {
  return [
    ...manifests.secrets.map(({ name, namespace }) => ({
      apiVersion: 'v1',
      kind: 'Secret',
      namespace,
      name,
    })),
    ...manifests.objects.map(({ apiVersion, kind, metadata }) => ({
      apiVersion,
      kind,
      namespace: metadata.namespace,
      name: metadata.name,
    })),
  ];
}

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

const check = 'rights';

/** `create, patch services; get secrets`: verbs by resource. */
function describe(rights: NeededRight[]): string {
  const verbs = new Map<string, string[]>();
  for (const { verb, group, resource } of rights) {
    const name = group ? `${resource}.${group}` : resource;
    verbs.set(name, [...(verbs.get(name) ?? []), verb]);
  }
  return [...verbs]
    .map(([name, all]) => `${all.join(', ')} ${name}`)
    .join('; ');
}

/** @internal */
export function permissionFindings({
  rights,
}: PreflightFacts): PreflightFinding[] {
  const lacking = rights.filter(({ allowed }) => allowed === false);
  const unasked = rights.filter(({ allowed }) => allowed === undefined);
  const findings: PreflightFinding[] = [];
  if (lacking.length > 0) {
    findings.push({
      check,
      level: 'refusal',
      sentence: `The credential that creates apps lacks rights: ${describe(
        lacking.map(({ right }) => right),
      )}.`,
      next: 'Apply docs/rbac/create.yaml to the cluster, with a RoleBinding in this namespace.',
    });
  }
  if (unasked.length > 0) {
    findings.push({
      check,
      level: 'unknown',
      sentence: `Whether the credential that creates apps has all rights could not be asked: ${
        unasked[0].message ?? 'no reason was given.'
      }`,
      next: 'Writing stops at the first object for which they lack.',
    });
  }
  if (rights.length > 0 && findings.length === 0) {
    findings.push({
      check,
      level: 'pass',
      sentence:
        'The credential that creates apps has all rights that it takes.',
    });
  }
  return findings;
}
