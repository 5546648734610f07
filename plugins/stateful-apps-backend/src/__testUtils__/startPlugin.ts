import {
  AuditorService,
  BackendFeature,
  createServiceFactory,
  PermissionsService,
} from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import {
  mockServices,
  ServiceMock,
  startTestBackend,
} from '@backstage/backend-test-utils';
import { JsonObject } from '@backstage/types';
import {
  CatalogService,
  catalogServiceRef,
} from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { Gateway } from '@stateful-apps/backstage-plugin-node';
import {
  createGatewayServiceRef,
  gatewayServiceRef,
} from '../gateway/serviceRefs';
import { Clock, clockServiceRef, systemClock } from '../lib/clock';
import { statefulAppsPlugin } from '../plugin';
import { FakeCreateGateway } from './FakeCreateGateway';
import { ManualClock } from './ManualClock';

/** Leaves all to the test's policy, unless the config has the key `statefulApps.access`. */
function withPolicyOnly(config: JsonObject): JsonObject {
  if (!config.permission) return config;
  const settings = config.statefulApps as JsonObject | undefined;
  return { ...config, statefulApps: { access: 'policy', ...settings } };
}

/** The real plugin with a test's gateway. */
export async function startPlugin(options: {
  gateway: Gateway;
  createGateway?: FakeCreateGateway;
  config?: JsonObject;
  clock?: Clock;
  entities?: Entity[];
  /** Replaces the catalog of `entities`. */
  catalog?: CatalogService;
  permissions?: ServiceMock<PermissionsService>;
  auditor?: ServiceMock<AuditorService>;
  /** Further features to install. */
  features?: BackendFeature[];
}) {
  const { gateway, clock = systemClock, permissions, auditor } = options;
  const { createGateway = new FakeCreateGateway(), config } = options;
  const backend = await startTestBackend({
    features: [
      ...(options.features ?? []),
      statefulAppsPlugin,
      createServiceFactory({
        service: gatewayServiceRef,
        deps: {},
        factory: () => gateway,
      }),
      createServiceFactory({
        service: createGatewayServiceRef,
        deps: {},
        factory: () => createGateway,
      }),
      createServiceFactory({
        service: clockServiceRef,
        deps: {},
        factory: () => clock,
      }),
      createServiceFactory({
        service: catalogServiceRef,
        deps: {},
        factory: () =>
          options.catalog ??
          catalogServiceMock({ entities: options.entities ?? [] }),
      }),
      ...(config
        ? [mockServices.rootConfig.factory({ data: withPolicyOnly(config) })]
        : []),
      ...(permissions ? [permissions.factory] : []),
      ...(auditor ? [auditor.factory] : []),
    ],
  });
  const port = Number(backend.server.port());
  const url = `http://127.0.0.1:${port}/api/stateful-apps`;
  return {
    server: backend.server,
    url,
    /**
     * Waits until an app is served and none of its resources is loading,
     * because the first lists take real time.
     */
    async ready(path: string): Promise<void> {
      for (;;) {
        const response = await fetch(`${url}${path}`);
        const { notLive = [] }: Partial<AppView> = response.ok
          ? await response.json()
          : {};
        const isLoading = notLive.some(({ state }) => state === 'loading');
        if (response.ok && !isLoading) return;
        await new Promise(resolve => setTimeout(resolve, 10));
        // The watches start, and an app is reassessed, only after a pause.
        if (clock instanceof ManualClock) await clock.advance(20);
      }
    },
    stop: () => backend.stop(),
  };
}
