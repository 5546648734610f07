import {
  describedEntity,
  matchesNamespace,
} from '@stateful-apps/backstage-plugin-common';
import { CreateSettings } from '../create/settings/CreateSettings';
import type { OwnedApp } from '../auth/owners';

/**
 * The component that the StatefulSet of an app describes. It counts only where
 * apps are created: elsewhere whoever may write a StatefulSet could give any
 * component any owner, and ownership gives rights.
 */
export function describedComponent(
  { view: { ref }, statefulSet }: OwnedApp,
  { clusters }: CreateSettings,
): ReturnType<typeof describedEntity> {
  const { namespaces = [] } = clusters.get(ref.cluster) ?? {};
  return matchesNamespace(namespaces, ref.namespace)
    ? describedEntity(statefulSet)
    : undefined;
}
