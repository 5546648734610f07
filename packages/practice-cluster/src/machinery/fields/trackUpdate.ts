import { KubeObject } from '../../types';
import { resourceByName } from '../resourceByName';
import { schema } from '../schema/schema';
import { compareValues } from './compareValues';
import { isSameManager } from './isSameManager';
import { Manager } from './Manager';
import { ownableFields } from './ownableFields';
import { WriteOrigin } from './WriteOrigin';

/**
 * The field managers after a write other than apply: the writer takes over
 * every changed field.
 *
 * @param before - The previous object, or `emptyObject` for a new one.
 */
export function trackUpdate(
  origin: WriteOrigin,
  managers: readonly Manager[],
  before: object,
  after: KubeObject,
): Manager[] {
  const { resource, subresource } = origin;
  const hasStatus =
    resourceByName(resource).subresources?.includes('status') ?? false;
  const difference = compareValues(schema.ofResource(resource), before, after);
  const written = ownableFields(difference.written, { hasStatus, subresource });
  const removed = ownableFields(difference.removed, { hasStatus, subresource });
  const own: Manager = {
    name: origin.manager,
    operation: 'Update',
    apiVersion: after.apiVersion,
    time: origin.time,
    fields: written,
    ...(subresource ? { subresource } : {}),
  };
  const known = managers.find(manager => isSameManager(manager, own));
  const others = managers.map(manager => ({
    ...manager,
    fields: manager.fields.minus(written).minus(removed),
  }));
  if (written.isEmpty) return others.filter(({ fields }) => !fields.isEmpty);
  const result = others.filter((_, index) => managers[index] !== known);
  const kept = known?.fields.minus(removed);
  result.push(kept ? { ...own, fields: kept.union(written) } : own);
  return result.filter(({ fields }) => !fields.isEmpty);
}
