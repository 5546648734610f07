import {
  AppManifests,
  grantFix,
  ObjectRef,
  PreflightFinding,
} from '../../common';
import { NeededRight, PreflightFacts } from './PreflightFacts';

/** References to all objects of an app in write order, Secrets first. */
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
 * The RBAC permissions needed to create an app: `get`, `create` and `patch` on
 * each kind of object. Creating the Role and RoleBinding also requires what the
 * Role grants, because RBAC prevents escalation.
 *
 * @param createNamespace - whether the namespace is created first.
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
      // Kubernetes authorizes an action on a namespace within that namespace,
      // so a RoleBinding can allow it. For `create`, the namespace does not
      // exist yet.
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

export function permissionFindings({
  rights,
  request,
}: PreflightFacts): PreflightFinding[] {
  const lacking = rights.filter(({ allowed }) => allowed === false);
  const unasked = rights.filter(({ allowed }) => allowed === undefined);
  const findings: PreflightFinding[] = [];
  if (lacking.length > 0) {
    findings.push({
      check,
      level: 'refusal',
      sentence: `The create ServiceAccount lacks RBAC permissions: ${describe(lacking.map(({ right }) => right))}.`,
      next: `${grantFix('create', request.ref)}.`,
    });
  }
  if (unasked.length > 0) {
    findings.push({
      check,
      level: 'unknown',
      sentence: `Cannot check the RBAC permissions of the create ServiceAccount: ${unasked[0].message ?? 'no reason was given.'}`,
      next: 'Creation stops at the first object for which a permission is missing.',
    });
  }
  if (rights.length > 0 && findings.length === 0) {
    findings.push({
      check,
      level: 'pass',
      sentence: 'The create ServiceAccount has all required RBAC permissions.',
    });
  }
  return findings;
}
