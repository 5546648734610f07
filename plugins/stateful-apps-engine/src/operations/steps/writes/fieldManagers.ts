import {
  ANNOTATION_FIELD_MANAGERS,
  asList,
  asRecord,
  Entry,
  Fields,
  MANAGED_BY,
  ManagedMeta,
  union,
} from '../../../common';

/** The fields of `spec` that operations change only for their own sake. @internal */
export type BorrowedField = 'updateStrategy' | 'selector';

const isPlugin = ({ manager, operation }: Entry): boolean =>
  manager === MANAGED_BY && operation === 'Update';

const partOf = (entry: Entry, field: string): Fields | undefined =>
  entry.fieldsV1?.['f:spec']?.[`f:${field}`];

/** An empty set of fields would claim its parent, so it is dropped. */
function withField(
  fields: Fields = {},
  key: string,
  value: Fields | undefined,
): Fields | undefined {
  const entries = Object.entries({ ...fields, [key]: value }).filter(
    ([, it]) => it,
  );
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

function withPart(
  entry: Entry,
  field: BorrowedField,
  part: Fields | undefined,
): Entry {
  const spec = withField(entry.fieldsV1?.['f:spec'], `f:${field}`, part);
  return { ...entry, fieldsV1: withField(entry.fieldsV1, 'f:spec', spec) };
}

function recorded({ annotations = {} }: ManagedMeta): Entry[] | undefined {
  try {
    return asList(
      JSON.parse(annotations[ANNOTATION_FIELD_MANAGERS]),
      64,
    ).flatMap<Entry>(it => asRecord(it) ?? []);
  } catch {
    return undefined;
  }
}

/**
 * The annotation that remembers a field's managers, which a patch of the field displaces.
 *
 * @param isHeld - Whether the field has an operation's value already.
 * @internal
 */
export function recordManagers(
  metadata: ManagedMeta,
  field: BorrowedField,
  isHeld: boolean,
): Record<string, string> {
  const { managedFields = [] } = metadata;
  if (managedFields.length === 0 || (isHeld && recorded(metadata))) return {};
  const owners = managedFields
    .filter(it => !isPlugin(it) && partOf(it, field))
    .map(it => withPart({ ...it, fieldsV1: {} }, field, partOf(it, field)));
  return isHeld && owners.length === 0
    ? {}
    : { [ANNOTATION_FIELD_MANAGERS]: JSON.stringify(owners) };
}

/**
 * The `managedFields` in which this plugin no longer has a field, and its earlier managers have it again.
 *
 * @returns `undefined` if this plugin does not have the field.
 * @internal
 */
export function returnField(
  metadata: ManagedMeta,
  field: BorrowedField,
  isRestored: boolean,
): Entry[] | undefined {
  const { managedFields = [] } = metadata;
  const own = managedFields
    .filter(isPlugin)
    .map(it => partOf(it, field))
    .find(Boolean);
  if (!own) return undefined;
  const entries = managedFields.map(it =>
    isPlugin(it) ? withPart(it, field, undefined) : it,
  );
  // Releases up to 0.3.0 recorded no managers. The source's next apply corrects a field that it has been given.
  const earlier =
    recorded(metadata) ??
    entries
      .filter(it => it.operation === 'Apply' && it.fieldsV1?.['f:spec'])
      .slice(0, 1)
      .map(it => withPart(it, field, own));
  for (const owner of isRestored ? earlier : []) {
    const index = entries.findIndex(
      it =>
        it.manager === owner.manager &&
        it.operation === owner.operation &&
        !it.subresource,
    );
    if (index < 0) entries.push(owner);
    else
      entries[index] = withPart(entries[index], field, {
        ...partOf(owner, field),
        ...partOf(entries[index], field),
      });
  }
  return entries.filter(it => it.fieldsV1);
}

/**
 * The `managedFields` in which the pod template that this plugin patched belongs to the manager
 * that applies it. An apply changes and removes only fields that no other manager has.
 *
 * @param keptAnnotation - A pod annotation that no apply may remove, because that would replace the pods.
 * @returns `undefined` if there is nothing to return.
 * @internal
 */
export function returnTemplate(
  metadata: ManagedMeta,
  keptAnnotation: string,
): Entry[] | undefined {
  const entries: Entry[] = JSON.parse(
    JSON.stringify(metadata.managedFields ?? []),
  );
  const withTemplate = entries.filter(it => partOf(it, 'template'));
  const applies = withTemplate.filter(it => it.operation === 'Apply');
  const patched = withTemplate.find(isPlugin)?.fieldsV1?.['f:spec'];
  // Only the source applies the selector.
  const applied = (
    applies.find(it => it.manager === MANAGED_BY) ??
    applies.find(it => partOf(it, 'selector'))
  )?.fieldsV1?.['f:spec'];
  if (!applied || !patched) return undefined;
  const fields = patched['f:template'];
  delete fields?.['f:metadata']?.['f:annotations']?.[`f:${keptAnnotation}`];
  applied['f:template'] = union(applied['f:template'], fields);
  delete patched['f:template'];
  return entries;
}
