import { asRecord } from '../raw/asRecord';

/** What the API server keeps of an object that nobody asked for. */
const BOOKKEEPING = new Set([
  'creationTimestamp',
  'generation',
  'managedFields',
  'resourceVersion',
  'selfLink',
  'uid',
]);

/** `kubectl apply` keeps the whole object in it, the values of a Secret too. */
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

function withoutKeys(
  record: Record<string, unknown>,
  dropped: ReadonlySet<string>,
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(record).filter(([key]) => !dropped.has(key)),
  );
}

function readMetadata(value: unknown): Record<string, unknown> {
  const metadata = withoutKeys(asRecord(value) ?? {}, BOOKKEEPING);
  const annotations = asRecord(metadata.annotations);
  if (!annotations) return metadata;
  const rest = withoutKeys(annotations, new Set([LAST_APPLIED]));
  return Object.keys(rest).length > 0
    ? { ...metadata, annotations: rest }
    : withoutKeys(metadata, new Set(['annotations']));
}

/**
 * An object as a person compares it: without its status and what the API
 * server keeps of it. `{}` for what is no object.
 *
 * @internal
 */
export function toComparable(object: unknown): Record<string, unknown> {
  const record = asRecord(object);
  if (!record) return {};
  return {
    ...withoutKeys(record, new Set(['status'])),
    metadata: readMetadata(record.metadata),
  };
}
