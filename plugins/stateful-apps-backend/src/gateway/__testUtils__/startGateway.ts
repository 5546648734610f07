import {
  BackendFeature,
  coreServices,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { createBackend } from '@backstage/backend-defaults';
import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { AuthenticationStrategy } from '@backstage/plugin-kubernetes-node';
import gatewayModule from '@stateful-apps/backstage-plugin-kubernetes-backend-module';
import { JsonObject } from '@backstage/types';
import { CreateGatewayClient } from '../CreateGatewayClient';
import { GatewayClient } from '../GatewayClient';
import { RepairGatewayClient } from '../RepairGatewayClient';
import { kubernetesFeatures } from './gatewayUtils';

/** The Kubernetes plugin with the gateway module, and this plugin's clients. */
export async function startGateway(options: {
  clusters: JsonObject[];
  config?: JsonObject;
  /** The strategy of clusters with `authProvider: test`. */
  strategy?: Pick<AuthenticationStrategy, 'getCredential'>;
  /** Replaces the default list, which has only the gateway module. */
  features?: BackendFeature[];
  /** Backstage's own services, with tokens and compression, in place of mocks. */
  real?: boolean;
}): Promise<{
  gateway: GatewayClient;
  createGateway: CreateGatewayClient;
  repairGateway: RepairGatewayClient;
  stop: () => Promise<void>;
}> {
  let gateway: GatewayClient | undefined;
  let createGateway: CreateGatewayClient | undefined;
  let repairGateway: RepairGatewayClient | undefined;
  const features = [
    ...kubernetesFeatures({ ...options, ...options.strategy }),
    ...(options.features ?? [gatewayModule]),
    catalogServiceMock.factory(),
    createBackendPlugin({
      pluginId: 'stateful-apps',
      register(env) {
        env.registerInit({
          deps: {
            auth: coreServices.auth,
            discovery: coreServices.discovery,
          },
          async init(deps) {
            gateway = GatewayClient.create(deps);
            createGateway = CreateGatewayClient.create(deps);
            repairGateway = RepairGatewayClient.create(deps);
          },
        });
      },
    }),
  ];
  const stop = options.real
    ? await startRealBackend(features)
    : await startMockedBackend(features);
  return {
    gateway: gateway!,
    createGateway: createGateway!,
    repairGateway: repairGateway!,
    stop,
  };
}

type Features = NonNullable<Parameters<typeof startTestBackend>[0]['features']>;

async function startMockedBackend(features: Features) {
  const backend = await startTestBackend({ features });
  return () => backend.stop();
}

async function startRealBackend(features: Features) {
  const backend = createBackend();
  backend.add(mockServices.rootLogger.factory());
  for (const feature of features) backend.add(feature as BackendFeature);
  await backend.start();
  return () => backend.stop();
}
