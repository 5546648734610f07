import { asList, asName, asRecord, KubernetesObject } from '../common';

function nameOf(template: unknown): string | undefined {
  return asName(asRecord(asRecord(template)?.metadata)?.name, 253);
}

/**
 * Copies the metadata and sizes of the existing StatefulSet's PVC templates to the new
 * one. The templates are immutable, and an app may be linked to its entity
 * after they were created, or have its PVCs expanded. Other objects are unchanged.
 *
 * @param found - the existing object, from the API server.
 */
export function keepClaimTemplates(
  object: KubernetesObject,
  found: unknown,
): KubernetesObject {
  if (object.kind !== 'StatefulSet' || !object.spec?.volumeClaimTemplates) {
    return object;
  }
  const spec = asRecord(asRecord(found)?.spec);
  const existing = new Map(
    asList(spec?.volumeClaimTemplates, 32).map(template => [
      nameOf(template),
      asRecord(template) ?? {},
    ]),
  );
  const volumeClaimTemplates = object.spec.volumeClaimTemplates.map(
    template => {
      const before = existing.get(template.metadata?.name);
      if (!before) return template;
      const { creationTimestamp, ...metadata } =
        asRecord(before.metadata) ?? {};
      const resources = asRecord(asRecord(before.spec)?.resources);
      return {
        ...template,
        metadata,
        ...(resources && { spec: { ...template.spec, resources } }),
      };
    },
  );
  return { ...object, spec: { ...object.spec, volumeClaimTemplates } };
}
