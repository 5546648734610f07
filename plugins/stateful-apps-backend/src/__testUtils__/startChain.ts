import { BackendFeature } from '@backstage/backend-plugin-api';
import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { JsonObject } from '@backstage/types';
import gatewayModule from '@stateful-apps/backstage-plugin-kubernetes-backend-module';
import { PracticeCluster, StandardUser } from 'practice-cluster';
import { kubernetesFeatures } from '../gateway/__testUtils__/gatewayUtils';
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
    repair?: StandardUser;
    useAppSecrets?: boolean;
    /** Edits the whole config. */
    configure?: (config: any) => JsonObject;
    /** `statefulApps.access`. Default: the caller is an administrator. */
    access?: JsonObject | 'policy';
    /** Further keys of `statefulApps.create`. */
    create?: JsonObject;
    /** The gateway's `consul` config, for servers with ACLs or TLS. */
    consul?: JsonObject[];
    /** Replacements for the plugin's own services. */
    features?: BackendFeature[];
    /** Enables backups, with these settings of `statefulApps.backups`. */
    backups?: JsonObject;
    /** `backend.database`, for a real database service among the features. */
    database?: JsonObject;
    /** Replace the empty catalog and the policy that allows everything. */
    catalog?: BackendFeature;
    permissions?: BackendFeature;
  } = {},
) {
  const { read = 'read', probe = 'probe', consul, features = [] } = options;
  const backend = await startTestBackend({
    features: [
      gatewayModule,
      statefulAppsPlugin,
      ...features,
      options.catalog ?? catalogServiceMock.factory({ entities: [] }),
      options.permissions ??
        mockServices.permissions.factory({ result: AuthorizeResult.ALLOW }),
      ...kubernetesFeatures({
        clusters: [
          {
            name: 'practice',
            url: cluster.url,
            authProvider: 'test',
            skipMetricsLookup: true,
          },
        ],
        getCredential: async () => ({
          type: 'bearer token',
          token: cluster.tokens[read],
        }),
        config: (options.configure ?? (it => it))({
          ...(options.database && { backend: { database: options.database } }),
          permission: { enabled: true },
          statefulApps: {
            access: options.access ?? { adminGroups: ['user:default/mock'] },
            create: {
              enabled: true,
              ...options.create,
              clusters: [
                {
                  name: 'practice',
                  namespaces: ['course', 'lab'],
                  createNamespaces: true,
                  useAppSecrets: options.useAppSecrets,
                  serviceAccountToken: cluster.tokens.create,
                },
              ],
            },
            repair: {
              enabled: true,
              backupKey: BACKUP_KEY,
              // Their requests would meet the faults that a test prepares for a repair.
              recoveryChecks: false,
              clusters: [
                {
                  name: 'practice',
                  namespaces: ['course', 'lab'],
                  serviceAccountToken:
                    cluster.tokens[options.repair ?? 'repair'],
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
        }),
      }),
    ],
  });
  const url = `http://127.0.0.1:${backend.server.port()}/api/stateful-apps`;
  return { url, stop: () => backend.stop() };
}
