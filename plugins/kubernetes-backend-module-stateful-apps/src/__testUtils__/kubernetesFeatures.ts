import {
  BackendFeature,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import kubernetesPlugin from '@backstage/plugin-kubernetes-backend';
import {
  AuthenticationStrategy,
  kubernetesAuthStrategyExtensionPoint,
} from '@backstage/plugin-kubernetes-node';
import { JsonObject } from '@backstage/types';

/** The Kubernetes plugin and the root config. Clusters use `authProvider: test`. */
export function kubernetesFeatures(options: {
  clusters: JsonObject[];
  config?: JsonObject;
  /** Default: the bearer token `reading`. */
  getCredential?: AuthenticationStrategy['getCredential'];
}): BackendFeature[] {
  const {
    clusters,
    config,
    getCredential = async () => ({ type: 'bearer token', token: 'reading' }),
  } = options;
  return [
    kubernetesPlugin,
    // The built-in strategies import an ES module on first use, which Jest
    // cannot do.
    createBackendModule({
      pluginId: 'kubernetes',
      moduleId: 'test-strategy',
      register(env) {
        env.registerInit({
          deps: { strategies: kubernetesAuthStrategyExtensionPoint },
          async init({ strategies }) {
            for (const provider of ['test', 'oidc', 'localKubectlProxy']) {
              strategies.addAuthStrategy(provider, {
                getCredential,
                validateCluster: () => [],
                presentAuthMetadata: () => ({}),
              });
            }
          },
        });
      },
    }),
    mockServices.rootConfig.factory({
      data: {
        kubernetes: {
          serviceLocatorMethod: { type: 'multiTenant' },
          clusterLocatorMethods: [{ type: 'config', clusters }],
        },
        ...config,
      },
    }),
  ];
}
