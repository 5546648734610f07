import {
  BackendFeature,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import kubernetesPlugin from '@backstage/plugin-kubernetes-backend';
import { kubernetesAuthStrategyExtensionPoint } from '@backstage/plugin-kubernetes-node';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { JsonObject } from '@backstage/types';
import gatewayModule from '@stateful-apps/backstage-plugin-kubernetes-backend-module';
import { PracticeCluster, StandardUser } from 'practice-cluster';
import { statefulAppsPlugin } from '../plugin';

export const BACKUP_KEY = 'a key of at least 32 characters, and more';

/**
 * Starts everything between the API server and the HTTP API: the Kubernetes
 * plugin, the gateway and this plugin.
 */
export async function startChain(
  cluster: PracticeCluster,
  options: {
    read?: StandardUser;
    probe?: StandardUser;
    /** The gateway's `consul` config, for servers with ACLs or TLS. */
    consul?: JsonObject[];
    /** Replacements for the plugin's own services. */
    features?: BackendFeature[];
    /** Enables backups, with these settings of `statefulApps.backups`. */
    backups?: JsonObject;
    /** Replace the empty catalog and the policy that allows everything. */
    catalog?: BackendFeature;
    permissions?: BackendFeature;
  } = {},
) {
  const { read = 'read', probe = 'probe', consul, features = [] } = options;
  const backend = await startTestBackend({
    features: [
      kubernetesPlugin,
      gatewayModule,
      statefulAppsPlugin,
      ...features,
      options.catalog ?? catalogServiceMock.factory({ entities: [] }),
      options.permissions ??
        mockServices.permissions.factory({ result: AuthorizeResult.ALLOW }),
      // The stock strategies load an ES module on first use, which Jest cannot
      // do.
      createBackendModule({
        pluginId: 'kubernetes',
        moduleId: 'practice-strategy',
        register(env) {
          env.registerInit({
            deps: { strategies: kubernetesAuthStrategyExtensionPoint },
            async init({ strategies }) {
              strategies.addAuthStrategy('practice', {
                getCredential: async () => ({
                  type: 'bearer token',
                  token: cluster.tokens[read],
                }),
                validateCluster: () => [],
                presentAuthMetadata: () => ({}),
              });
            },
          });
        },
      }),
      mockServices.rootConfig.factory({
        data: {
          kubernetes: {
            serviceLocatorMethod: { type: 'multiTenant' },
            clusterLocatorMethods: [
              {
                type: 'config',
                clusters: [
                  {
                    name: 'practice',
                    url: cluster.url,
                    authProvider: 'practice',
                    skipMetricsLookup: true,
                  },
                ],
              },
            ],
          },
          permission: { enabled: true },
          statefulApps: {
            create: {
              enabled: true,
              clusters: [
                {
                  name: 'practice',
                  namespaces: ['course', 'lab'],
                  createNamespaces: true,
                  serviceAccountToken: cluster.tokens.create,
                },
              ],
            },
            repair: {
              enabled: true,
              backupKey: BACKUP_KEY,
              clusters: [
                {
                  name: 'practice',
                  namespaces: ['course', 'lab'],
                  serviceAccountToken: cluster.tokens.repair,
                },
              ],
            },
            ...(options.backups && {
              backups: {
                enabled: true,
                clusters: [
                  {
                    name: 'practice',
                    namespaces: ['course', 'lab'],
                    serviceAccountToken: cluster.tokens.backup,
                  },
                ],
                ...options.backups,
              },
            }),
            clusters: [
              {
                name: 'practice',
                probe: { serviceAccountToken: cluster.tokens[probe] },
                ...(consul && { consul }),
              },
            ],
          },
        },
      }),
    ],
  });
  const url = `http://127.0.0.1:${backend.server.port()}/api/stateful-apps`;
  return { url, stop: () => backend.stop() };
}
