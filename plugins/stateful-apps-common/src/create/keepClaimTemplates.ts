import { asList, asName, asRecord } from '../lib/json';
import { KubernetesObject } from './manifests';

function nameOf(template: unknown): string | undefined {
  return asName(asRecord(asRecord(template)?.metadata)?.name, 253);
}

/**
 * A StatefulSet with the labels and annotations that the claim templates of
 * the standing one have: Kubernetes never lets them change, and an app may get
 * its entity later than its claims. Other objects as they are.
 *
 * @param found - the standing object as the API server gave it.
 * @public
 */
export function keepClaimTemplates(
  object: KubernetesObject,
  found: unknown,
): KubernetesObject {
  if (object.kind !== 'StatefulSet' || !object.spec?.volumeClaimTemplates) {
    return object;
  }
  const spec = asRecord(asRecord(found)?.spec);
  const standing = new Map(
    asList(spec?.volumeClaimTemplates, 32).map(template => [
      nameOf(template),
      asRecord(asRecord(template)?.metadata) ?? {},
    ]),
  );
  const volumeClaimTemplates = object.spec.volumeClaimTemplates.map(
    template => {
      const metadata = standing.get(template.metadata?.name);
      if (!metadata) return template;
      const { creationTimestamp, ...kept } = metadata;
      return { ...template, metadata: kept };
    },
  );
  return { ...object, spec: { ...object.spec, volumeClaimTemplates } };
}
