import {
  isOurs,
  nameObject,
  PreflightFinding,
  projectObject,
} from '../../common';
import { Ownership, readOwnership } from '../ownership';
import { isNotTerminating, statefulSetExists } from './existingObjects';
import { PreflightFacts } from './PreflightFacts';

/** Whether the requested app would have the same owner as the object. */
function isTheirs(
  { entityRef, owner }: Ownership,
  { request, catalog }: PreflightFacts,
): boolean {
  if (entityRef !== request.entityRef?.toLowerCase()) return false;
  if (owner === undefined) return true;
  if (request.entity) return owner === request.entity.owner.toLowerCase();
  return catalog?.state === 'present' && catalog.owners.includes(owner);
}

function describe({ entityRef, owner }: Ownership): string {
  return owner === undefined ? entityRef : `${entityRef} (owner ${owner})`;
}

/** An added replica mounts any PVC that has its name, whoever created that PVC. */
function scaleUpFindings(facts: PreflightFacts): PreflightFinding[] {
  const { request, objects, claims } = facts;
  const { ref, options } = request;
  const found = objects.find(({ object }) => object.kind === 'StatefulSet');
  const set =
    found?.state === 'present' && projectObject('statefulsets', found.found);
  if (!set || !claims?.known) return [];
  const replicas =
    options.kind === 'consul' ? options.servers : options.replicas;
  const added = new Set<string>();
  for (let ordinal = set.replicas; ordinal < replicas; ordinal += 1) {
    for (const { name } of set.claimTemplates) {
      added.add(`${name}-${ref.name}-${ordinal}`);
    }
  }
  return claims.items
    .filter(isNotTerminating)
    .filter(it => added.has(it.name) && !isOurs({ metadata: it }, ref.name))
    .map(({ name }) => ({
      check: 'names',
      level: 'refusal',
      sentence: `A new replica would mount the PVC ${name}, which was not created for this app.`,
      next: 'Keep the number of replicas, or have the owner of the PVC remove it.',
    }));
}

/**
 * A new app would inherit the keys and data that an earlier app of this name
 * left, so it must have the same owner.
 */
export function leftoverFindings(facts: PreflightFacts): PreflightFinding[] {
  const { request, objects, claims } = facts;
  if (statefulSetExists(facts)) return scaleUpFindings(facts);
  const { name: app, namespace } = request.ref;
  const left = [
    ...objects.flatMap(each =>
      each.state === 'present'
        ? { name: nameObject(each.object), found: each.found }
        : [],
    ),
    ...(claims?.known ? claims.items.filter(isNotTerminating) : []).map(
      metadata => ({
        name: nameObject({
          apiVersion: 'v1',
          kind: 'PersistentVolumeClaim',
          namespace,
          name: metadata.name,
        }),
        found: { metadata },
      }),
    ),
  ].filter(({ found }) => isOurs(found, app));
  const owners = new Map<string, string[]>();
  for (const { name, found } of left) {
    const ownership = readOwnership(found);
    if (!ownership || isTheirs(ownership, facts)) continue;
    const owner = describe(ownership);
    owners.set(owner, [...(owners.get(owner) ?? []), name]);
  }
  return [...owners].map(([owner, names]) => ({
    check: 'names',
    level: 'refusal',
    sentence: `An earlier app ${app} belonged to ${owner}, and another owner cannot reuse its remaining objects: ${names.sort().join(', ')}.`,
    next: 'Choose another name for the app, or ask the owner to delete these objects and their data: `stateful-apps:delete` with `deleteClaims` and `deleteSecrets`.',
  }));
}
