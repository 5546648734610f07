import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ANNOTATION_ORIGIN_LOCATION,
  ComponentEntityV1alpha1,
  Entity,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { ANNOTATION_STATEFULSET } from '@stateful-apps/backstage-plugin-common';
import { ORIGIN_PREFIX } from '@stateful-apps/backstage-plugin-common/internal';

/** One ID in a list. A cluster's name can contain slashes and commas. */
const APP_ID = /(.+?)\/[^/,]+\/[^/,]+(?:,|$)/g;

/**
 * Drops components that the catalog has from another source. The catalog lets a
 * provider replace an entity that has no location key, and the new owner would
 * gain permissions on its apps.
 */
export async function withoutForeignEntities(
  components: ComponentEntityV1alpha1[],
  catalog: CatalogService,
  credentials: BackstageCredentials,
): Promise<ComponentEntityV1alpha1[]> {
  if (components.length === 0) return [];
  const { items } = await catalog.getEntitiesByRefs(
    {
      entityRefs: components.map(it => stringifyEntityRef(it)),
      fields: ['kind', 'metadata'],
    },
    { credentials },
  );
  return components.filter((_, index) => {
    const known = items[index];
    return !known || isProvided(known);
  });
}

/** The components that the catalog has from StatefulSets. */
export async function readProvided(
  catalog: CatalogService,
  credentials: BackstageCredentials,
): Promise<Entity[]> {
  const { items } = await catalog.getEntities(
    {
      filter: { kind: 'Component', 'spec.type': 'service' },
      fields: ['kind', 'metadata', 'spec.owner'],
    },
    { credentials },
  );
  return items.filter(isProvided);
}

/**
 * The changes that are safe while some clusters are incomplete. An app in such a
 * cluster may still exist, so its component keeps that app and its origin.
 *
 * @param incomplete - Absent if any cluster may be incomplete.
 */
export function deltaOf(
  provided: readonly Entity[],
  described: readonly ComponentEntityV1alpha1[],
  incomplete: readonly string[] | undefined,
): { added: ComponentEntityV1alpha1[]; removed: string[] } {
  const uncertainApps = (entity: Entity) =>
    appsOf(entity).filter(it => incomplete?.includes(it.cluster) ?? true);
  const known = new Map(provided.map(it => [stringifyEntityRef(it), it]));
  const wanted = new Set(described.map(it => stringifyEntityRef(it)));
  const added = described.filter(component => {
    const before = known.get(stringifyEntityRef(component));
    if (!before) return true;
    const uncertain = uncertainApps(before);
    if (originOf(before) !== originOf(component)) {
      return (
        uncertain.length === 0 && before.spec?.owner === component.spec.owner
      );
    }
    const kept = appsOf(component).map(it => it.id);
    return uncertain.every(it => kept.includes(it.id));
  });
  const removed = [...known]
    .filter(([ref, it]) => !wanted.has(ref) && uncertainApps(it).length === 0)
    .map(([ref]) => ref);
  return { added, removed };
}

function appsOf({ metadata }: Entity): Array<{ id: string; cluster: string }> {
  const list = metadata.annotations?.[ANNOTATION_STATEFULSET] ?? '';
  return [...list.matchAll(APP_ID)].map(([id, cluster]) => ({
    id: id.replace(/,$/, ''),
    cluster,
  }));
}

function isProvided(entity: Entity): boolean {
  return originOf(entity)?.startsWith(ORIGIN_PREFIX) ?? false;
}

function originOf({ metadata }: Entity): string | undefined {
  return metadata.annotations?.[ANNOTATION_ORIGIN_LOCATION];
}
