import { BackstageCredentials } from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { pollUntil, WaitOptions } from '../lib/wait';

/**
 * Waits until the catalog has an entity.
 *
 * @throws Error when time is up, with what usually keeps it away.
 */
export async function waitForEntity(
  entityRef: string,
  options: WaitOptions & {
    catalog: CatalogService;
    credentials: BackstageCredentials;
  },
): Promise<void> {
  const { catalog, credentials } = options;
  const entity = await pollUntil(
    () => catalog.getEntityByRef(entityRef, { credentials }),
    options,
  );
  if (entity) return;
  throw new Error(
    `The catalog does not have ${entityRef}. Register its catalog-info.yaml, or have the catalog read it from the StatefulSet: see catalog.providers.statefulApps in the documentation.`,
  );
}
