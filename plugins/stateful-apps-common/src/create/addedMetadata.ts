import { NOT_PRUNED } from '../kubernetes/argoCd';
import { ObjectMetadata } from '../model';
import { AppManifests, KubernetesObject, setOf } from './manifests';

type Metadata = Partial<ObjectMetadata>;

const FIELDS = ['labels', 'annotations'] as const;

/**
 * Annotations of the StatefulSet that list the keys which it was given. An apply
 * removes the keys that it omits, and must not claim those that others have set.
 */
const KEY_LISTS = {
  labels: 'stateful-apps.io/added-labels',
  annotations: 'stateful-apps.io/added-annotations',
};

/** The target's own values win. The maps are replaced, because objects share them. */
export function fill(target: Metadata, added: Metadata): void {
  for (const field of FIELDS) {
    if (Object.keys(added[field] ?? {}).length > 0)
      target[field] = { ...added[field], ...target[field] };
  }
}

/** Keeps Argo CD from pruning a new app's PVCs. An existing app's PVC templates are immutable. */
export function protectClaims(manifests: AppManifests): void {
  for (const claim of setOf(manifests).spec!.volumeClaimTemplates ?? [])
    fill(claim.metadata!, { annotations: NOT_PRUNED });
}

/**
 * Adds labels and annotations to all objects of an app, its pod template and
 * its PVC templates. Selectors are unchanged.
 */
export function addMetadata(
  { objects, secrets }: AppManifests,
  added: Metadata = {},
  addedToPods: Metadata = added,
): void {
  for (const secret of secrets) fill(secret, added);
  for (const object of objects) {
    fill(object.metadata, added);
    if (object.kind !== 'StatefulSet') continue;
    const { template, volumeClaimTemplates = [] } = object.spec!;
    fill(template.metadata!, addedToPods);
    for (const claim of volumeClaimTemplates) fill(claim.metadata!, added);
    for (const field of FIELDS) {
      const keys = Object.keys({ ...added[field], ...addedToPods[field] });
      if (keys.length > 0)
        fill(object.metadata, {
          annotations: { [KEY_LISTS[field]]: keys.sort().join() },
        });
    }
  }
}

/** Keeps what {@link addMetadata} gave an existing app, with the values that it has now. */
export function keepAddedMetadata(
  manifests: AppManifests,
  live: Extract<KubernetesObject, { kind: 'StatefulSet' }>,
): void {
  const addedIn = (metadata: Metadata = {}): Metadata =>
    Object.fromEntries(
      FIELDS.map(field => {
        const keys = live.metadata.annotations?.[KEY_LISTS[field]]?.split(',');
        const entries = Object.entries(metadata[field] ?? {}).filter(([key]) =>
          keys?.includes(key),
        );
        return [field, Object.fromEntries(entries)];
      }),
    );
  addMetadata(
    manifests,
    addedIn(live.metadata),
    addedIn(live.spec?.template.metadata),
  );
}
