import { isEqualJson } from '../isEqualJson';
import { emptyObject } from '../schema/emptyObject';
import { KubeObject } from '../../types';
import { managedFields } from './managedFields';
import { Manager } from './Manager';
import { trackUpdate } from './trackUpdate';
import { WriteOrigin } from './WriteOrigin';

/**
 * Sets `metadata.managedFields` of an object that is created, replaced or
 * patched (apply aside). Defaults must have been applied. An object whose
 * managers are not known stays so until it is applied.
 *
 * @param current - The object before; omitted for a new one.
 */
export function updateManagedFields(
  origin: WriteOrigin,
  next: KubeObject,
  current?: KubeObject,
): void {
  const before = startingPoint(origin, next, current);
  managedFields.set(
    next,
    current && before.length === 0
      ? []
      : trackUpdate(
          origin,
          before,
          current ?? emptyObject(origin.resource),
          next,
        ),
  );
}

/** Clients may write the managers themselves; a list of one empty entry clears it. */
function startingPoint(
  { subresource }: WriteOrigin,
  next: KubeObject,
  current?: KubeObject,
): Manager[] {
  const live = managedFields.decode(current?.metadata.managedFields) ?? [];
  if (subresource) return live;
  const given = next.metadata.managedFields;
  if (isEqualJson(given, [{}])) return [];
  const decoded = managedFields.decode(given);
  return decoded && decoded.length > 0 ? decoded : live;
}
