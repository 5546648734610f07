import { LABEL_MANAGED_BY, MANAGED_BY } from '../../annotations';
import { asRecord } from '../../lib/json';

/** The part of a value that a key of `fieldsV1` names: `f:` a field, and `k:` a list item. */
function childOf(value: unknown, key: string): unknown {
  const name = key.slice(2);
  if (key.startsWith('f:')) return asRecord(value)?.[name];
  if (!key.startsWith('k:') || !Array.isArray(value)) return undefined;
  const ids = Object.entries(JSON.parse(name));
  return value.find(item => ids.every(([id, it]) => item[id] === it));
}

function changedFields(
  fields: Fields = {},
  before: unknown,
  after: unknown,
): Fields | undefined {
  if (JSON.stringify(before) === JSON.stringify(after)) return undefined;
  const keys = Object.keys(fields);
  if (before === undefined || keys.length === 0) return fields;
  const changed = keys
    .map(key => [
      key,
      changedFields(fields[key], childOf(before, key), childOf(after, key)),
    ])
    .filter(([, it]) => it);
  return changed.length > 0 ? Object.fromEntries(changed) : undefined;
}

/**
 * The `managedFields` in which this plugin's apply owns nothing, so that the source can remove any field.
 *
 * The source gets the fields that the apply changed: Flux skips an object that already
 * matches, and would never own them. It gets no others, because its next sync would
 * remove those that it does not declare.
 *
 * @param before - The object before the apply.
 * @returns `undefined` if no source applies the object on the server. A client-side apply ignores managers.
 */
export function handOver(
  before: unknown,
  after: { metadata: ManagedMeta },
): Entry[] | undefined {
  const { managedFields = [] } = after.metadata;
  const applies = managedFields.filter(it => it.operation === 'Apply');
  const own = applies.find(it => it.manager === MANAGED_BY);
  // Only a manager of the whole manifest applies this label.
  const source = applies.find(
    it =>
      it !== own &&
      it.fieldsV1?.['f:metadata']?.['f:labels']?.[`f:${LABEL_MANAGED_BY}`],
  );
  if (!own || !source) return undefined;
  const fieldsV1 = union(
    source.fieldsV1,
    changedFields(own.fieldsV1, before, after),
  );
  return managedFields
    .filter(it => it !== own)
    .map(it => (it === source ? { ...it, fieldsV1 } : it));
}

export type Fields = { [key: string]: Fields | undefined };

/** An entry of `metadata.managedFields`. */
export interface Entry {
  manager?: string;
  operation?: string;
  subresource?: string;
  fieldsV1?: Fields;
}

/** The metadata of an object with a field that an operation borrows. @internal */
export interface ManagedMeta {
  uid?: string;
  resourceVersion?: string;
  annotations?: Record<string, string>;
  managedFields?: Entry[];
}

export function union(a: Fields = {}, b: Fields = {}): Fields {
  return Object.fromEntries(
    Object.keys({ ...a, ...b }).map(key => [key, union(a[key], b[key])]),
  );
}
