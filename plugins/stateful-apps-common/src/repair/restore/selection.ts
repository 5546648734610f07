import { RestoreRequest } from '../../model';

type Selection = Pick<RestoreRequest, 'keys' | 'prefix'>;

/** Whether a restore changes selected keys only. @internal */
export function isPartial({ keys, prefix }: Selection): boolean {
  return keys !== undefined || prefix !== undefined;
}

/** What a restore replaces, as the object of a sentence. @internal */
export function describeSelection({ keys, prefix }: Selection): string {
  if (prefix !== undefined) return `the keys under "${prefix}"`;
  if (keys === undefined) return 'all data';
  return keys.length === 1 ? `the key "${keys[0]}"` : `${keys.length} keys`;
}
