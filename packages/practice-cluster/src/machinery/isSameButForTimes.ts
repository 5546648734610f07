import { KubeObject } from '../types';
import { isEqualJson } from './isEqualJson';

/** Whether two objects differ in no more than the times of their managers. */
export function isSameButForTimes(one: KubeObject, other: KubeObject): boolean {
  return isEqualJson(withoutTimes(one), withoutTimes(other));
}

function withoutTimes(object: KubeObject): KubeObject {
  const { managedFields } = object.metadata;
  if (!Array.isArray(managedFields)) return object;
  return {
    ...object,
    metadata: {
      ...object.metadata,
      managedFields: managedFields
        .map(({ time, ...entry }) => entry)
        .sort((one, other) =>
          JSON.stringify(one) < JSON.stringify(other) ? -1 : 1,
        ),
    },
  };
}
