import { Entity } from '@backstage/catalog-model';
import { ANNOTATION_STATEFULSET } from '@stateful-apps/backstage-plugin-common';
import { hasKubernetesTab } from './hasKubernetesTab';

/**
 * Whether an entity has this plugin's annotation, or one of the Kubernetes
 * plugin's.
 *
 * @public
 */
export function isStatefulAppsAvailable(entity: Entity): boolean {
  return (
    Boolean(entity.metadata.annotations?.[ANNOTATION_STATEFULSET]) ||
    hasKubernetesTab(entity)
  );
}
