import { Manager } from './Manager';

/** Whether two entries of `managedFields` are of the same manager. */
export function isSameManager(one: Manager, other: Manager): boolean {
  return (
    one.name === other.name &&
    one.operation === other.operation &&
    (one.subresource ?? '') === (other.subresource ?? '') &&
    (one.operation === 'Apply' || one.apiVersion === other.apiVersion)
  );
}
