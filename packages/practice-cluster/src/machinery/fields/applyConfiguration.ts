import { FieldType } from '../schema/FieldType';
import { schema } from '../schema/schema';
import { isEqualJson } from '../isEqualJson';
import { resourceByName } from '../resourceByName';
import { compareValues } from './compareValues';
import { FieldSet } from './FieldSet';
import { isSameManager } from './isSameManager';
import { Manager } from './Manager';
import { mergeValues } from './mergeValues';
import { ownableFields } from './ownableFields';
import { removeFields } from './removeFields';
import { toFieldSet } from './toFieldSet';
import { withNamedFields } from './withNamedFields';
import { WriteOrigin } from './WriteOrigin';

export interface Conflict {
  manager: Manager;
  path: readonly string[];
}

export interface ApplyResult {
  /** The object as applied, without defaults for what is new. */
  object: Record<string, any>;
  managers: Manager[];
  /** Other managers' fields that would change, in the order of the managers. */
  conflicts: Conflict[];
}

/**
 * Server-side apply: merges a configuration into an object, and removes fields
 * that its manager no longer applies. Reports changes to other managers' fields
 * as conflicts; in the result those managers no longer own them.
 */
export function applyConfiguration(
  origin: WriteOrigin,
  managers: readonly Manager[],
  live: Record<string, any>,
  configuration: Record<string, any>,
): ApplyResult {
  const { resource, subresource } = origin;
  const type = schema.ofResource(resource);
  const hasStatus =
    resourceByName(resource).subresources?.includes('status') ?? false;
  const ownable = (set: FieldSet) =>
    ownableFields(set, { hasStatus, subresource });
  const applied = toFieldSet(type, configuration);
  const own: Manager = {
    name: origin.manager,
    operation: 'Apply',
    apiVersion: configuration.apiVersion,
    time: origin.time,
    fields: ownable(applied),
    ...(subresource ? { subresource } : {}),
  };
  const last = managers.find(manager => isSameManager(manager, own));
  const others = managers.filter(manager => manager !== last);

  const merged = mergeValues(type, live, configuration);
  const object = prune(
    type,
    merged,
    last?.fields ?? FieldSet.EMPTY,
    others.reduce((all, { fields }) => all.union(fields), applied),
  ) as Record<string, any>;
  const difference = compareValues(type, live, object);
  const written = ownable(difference.written);
  const removed = ownable(difference.removed);
  const conflicts = others.flatMap(manager =>
    [...manager.fields.intersect(written).paths()].map(path => ({
      manager,
      path,
    })),
  );
  const result = others.map(manager => ({
    ...manager,
    fields: manager.fields.minus(written).minus(removed),
  }));
  // An apply that changes no value leaves the time as it was: none for a new manager.
  result.push(isEqualJson(object, live) ? { ...own, time: last?.time } : own);
  return {
    object,
    managers: result.filter(({ fields }) => !fields.isEmpty),
    conflicts,
  };
}

/** Removes previously applied fields that no manager owns any more. */
function prune(
  type: FieldType,
  merged: unknown,
  last: FieldSet,
  owned: FieldSet,
): unknown {
  if (last.isEmpty) return merged;
  const named = (set: FieldSet) => withNamedFields(type, set);
  const all = named(toFieldSet(type, merged));
  const wanted = named(last);
  const left = named(toFieldSet(type, removeFields(type, merged, wanted)));
  const kept = removeFields(type, merged, all.minus(left.union(named(owned))));
  const gone = all.minus(named(toFieldSet(type, kept))).intersect(wanted);
  return removeFields(type, merged, gone);
}
