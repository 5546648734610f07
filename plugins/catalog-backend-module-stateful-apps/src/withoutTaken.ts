import { BackstageCredentials } from '@backstage/backend-plugin-api';
import {
  ANNOTATION_ORIGIN_LOCATION,
  ComponentEntityV1alpha1,
  Entity,
  stringifyEntityRef,
} from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { ORIGIN_PREFIX } from '@stateful-apps/backstage-plugin-common';

/**
 * The components that the catalog does not have from another source. It lets an
 * entity be replaced whose source gave it no location key, and whoever becomes
 * the owner of a component gets rights over its apps. While StatefulSets may be
 * missing, the one that a component is from may be among them: no other takes
 * its place until all are known.
 */
export async function withoutForeignEntities(
  components: ComponentEntityV1alpha1[],
  isComplete: boolean,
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
  return components.filter((component, index) => {
    const known = items[index];
    if (!known) return true;
    const origin = originOf(known);
    return isComplete
      ? origin?.startsWith(ORIGIN_PREFIX)
      : origin === originOf(component);
  });
}

function originOf({ metadata }: Entity): string | undefined {
  return metadata.annotations?.[ANNOTATION_ORIGIN_LOCATION];
}
