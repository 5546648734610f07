import {
  AppRef,
  KubernetesObject,
} from '@stateful-apps/backstage-plugin-common';
import {
  isOurs,
  LABEL_NAME,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  CreateGateway,
  WritableResource,
} from '@stateful-apps/backstage-plugin-node';
import { ExistingApp } from '@stateful-apps/engine/create';

/**
 * Reads the objects that hold an app's settings.
 *
 * @returns `undefined` if this plugin created no StatefulSet of this name.
 * @throws GatewayError
 */
export async function readExistingApp(
  gateway: CreateGateway,
  ref: AppRef,
  signal?: AbortSignal,
): Promise<ExistingApp | undefined> {
  const read = async (resource: WritableResource, name: string) => {
    const found = await gateway.getObject(
      { ...ref, resource, name },
      { signal },
    );
    return isOurs(found, ref.name) ? found : undefined;
  };
  const set = (await read('statefulsets', ref.name)) as
    ExistingApp['set'] | undefined;
  if (!set) return undefined;
  if (set.metadata.labels?.[LABEL_NAME] !== 'nginx') {
    const service = (await read('services', ref.name)) as
      { spec?: { publishNotReadyAddresses?: boolean } } | undefined;
    return {
      set,
      publishNotReadyAddresses:
        service && Boolean(service.spec?.publishNotReadyAddresses),
    };
  }
  const pages = (await read('configmaps', `${ref.name}-html`)) as
    { data?: Record<string, string> } | undefined;
  const hasBudget = Boolean(await read('poddisruptionbudgets', ref.name));
  const config = await read('configmaps', `${ref.name}-nginx-conf`);
  const configMaps = [pages, config].filter(Boolean) as KubernetesObject[];
  return { set, pages: pages?.data, hasBudget, configMaps };
}
