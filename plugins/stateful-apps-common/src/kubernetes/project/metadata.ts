import {
  asList,
  asName,
  asRecord,
  asTextMap,
  asTimestamp,
} from '../../lib/json';
import { LabelRequirement, ObjectFacts, OwnerFacts } from '../../model';

/** Labels; Kubernetes allows values of 63 characters. */
export function projectLabels(value: unknown): Record<string, string> {
  return asTextMap(value, { entries: 64, valueLength: 63 });
}

/** The valid names in a list of strings. */
export function projectNames(
  value: unknown,
  options: { entries: number; length: number },
): string[] {
  const names: string[] = [];
  for (const item of asList(value, options.entries)) {
    const name = asName(item, options.length);
    if (name) names.push(name);
  }
  return names;
}

/** The finalizers that can hold an object after its pods have stopped. */
export function projectFinalizers(
  metadata: Record<string, unknown>,
): string[] | undefined {
  const names = projectNames(metadata.finalizers, {
    entries: 8,
    length: 317,
  }).filter(name => name !== 'kubernetes.io/pvc-protection');
  return names.length > 0 ? names : undefined;
}

/** The owner reference with `controller: true`. */
export function projectOwner(
  metadata: Record<string, unknown>,
): OwnerFacts | undefined {
  for (const item of asList(metadata.ownerReferences, 64)) {
    const reference = asRecord(item);
    if (reference?.controller !== true) continue;
    const kind = asName(reference.kind, 63);
    const name = asName(reference.name, 253);
    const uid = asName(reference.uid, 128);
    if (kind && name && uid) return { kind, name, uid };
  }
  return undefined;
}

/**
 * Names of Kubernetes objects are DNS subdomains, at most 253 characters.
 */
const NAME_LENGTH = 253;

/** What every projector needs of an object. */
export interface ProjectedMeta {
  facts: ObjectFacts;
  metadata: Record<string, unknown>;
  object: Record<string, unknown>;
}

/**
 * Reads the name, UID and timestamps. An object without a name, a UID or a
 * required namespace cannot be identified and is dropped.
 */
export function projectMeta(
  raw: unknown,
  namespaced: boolean,
): ProjectedMeta | undefined {
  const object = asRecord(raw);
  const metadata = asRecord(object?.metadata);
  if (!object || !metadata) return undefined;
  const uid = asName(metadata.uid, 128);
  const name = asName(metadata.name, NAME_LENGTH);
  const namespace = asName(metadata.namespace, 63);
  if (!uid || !name || (namespaced && !namespace)) return undefined;

  const facts: ObjectFacts = {
    uid,
    name,
    resourceVersion: asName(metadata.resourceVersion, 128) ?? '',
  };
  if (namespaced) facts.namespace = namespace;
  const created = asTimestamp(metadata.creationTimestamp);
  if (created) facts.creationTimestamp = created;
  const deleted = asTimestamp(metadata.deletionTimestamp);
  if (deleted) facts.deletionTimestamp = deleted;
  return { facts, metadata, object };
}

const OPERATORS = ['In', 'NotIn', 'Exists', 'DoesNotExist'] as const;

/**
 * Projects a `metav1.LabelSelector`.
 *
 * @returns `undefined` if a requirement is unreadable, because omitting it
 * would widen the selector.
 */
export function projectSelector(value: unknown):
  | {
      matchLabels: Record<string, string>;
      matchExpressions?: LabelRequirement[];
    }
  | undefined {
  const selector = asRecord(value);
  if (!selector) return undefined;
  const matchExpressions: LabelRequirement[] = [];
  for (const item of asList(selector.matchExpressions, 64)) {
    const expression = asRecord(item);
    const key = asName(expression?.key, 317);
    const operator = OPERATORS.find(name => name === expression?.operator);
    if (!key || !operator) return undefined;
    const values = projectNames(expression?.values, {
      entries: 64,
      length: 63,
    });
    matchExpressions.push({ key, operator, values });
  }
  return {
    matchLabels: projectLabels(selector.matchLabels),
    ...(matchExpressions.length > 0 && { matchExpressions }),
  };
}
