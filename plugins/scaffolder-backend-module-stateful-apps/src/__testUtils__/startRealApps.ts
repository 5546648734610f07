import {
  createBackendModule,
  createBackendPlugin,
} from '@backstage/backend-plugin-api';
import { mockServices, startTestBackend } from '@backstage/backend-test-utils';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import kubernetesPlugin from '@backstage/plugin-kubernetes-backend';
import { kubernetesAuthStrategyExtensionPoint } from '@backstage/plugin-kubernetes-node';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
// The tests run against the real backend.
// eslint-disable-next-line @backstage/no-mixed-plugin-imports
import statefulAppsPlugin from '@stateful-apps/backstage-plugin-backend';
import gatewayModule from '@stateful-apps/backstage-plugin-kubernetes-backend-module';
import {
  StatefulAppsService,
  statefulAppsServiceRef,
} from '@stateful-apps/backstage-plugin-node';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PracticeCluster } from 'practice-cluster';
// The backend does not export its test keys.
// eslint-disable-next-line @backstage/no-relative-monorepo-imports
import { testKey } from '../../../stateful-apps-backend/src/backups/repository/__testUtils__/keys';

/**
 * Starts the backend plugin and its gateway against a practice cluster, and
 * returns the client that other plugins use.
 */
export async function startRealApps(
  cluster: PracticeCluster,
): Promise<{ apps: StatefulAppsService; stop: () => Promise<void> }> {
  const { url, tokens } = cluster;
  let apps: StatefulAppsService | undefined;
  // Repairs are refused with an in-memory database, which would lose their
  // journal.
  const directory = await mkdtemp(join(tmpdir(), 'stateful-apps-'));
  const backend = await startTestBackend({
    features: [
      kubernetesPlugin,
      gatewayModule,
      statefulAppsPlugin,
      catalogServiceMock.factory(),
      mockServices.permissions.factory({ result: AuthorizeResult.ALLOW }),
      // The built-in strategies import an ES module on first use, which Jest
      // cannot do.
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
                  token: tokens.read,
                }),
                validateCluster: () => [],
                presentAuthMetadata: () => ({}),
              });
            },
          });
        },
      }),
      createBackendPlugin({
        pluginId: 'asking',
        register(env) {
          env.registerInit({
            deps: { service: statefulAppsServiceRef },
            async init({ service }) {
              apps = service;
            },
          });
        },
      }),
      mockServices.database.factory(),
      mockServices.rootConfig.factory({
        data: configFor(url, tokens, directory),
      }),
    ],
  });
  return {
    apps: apps!,
    stop: async () => {
      await backend.stop();
      await rm(directory, { recursive: true });
    },
  };
}

function configFor(
  url: string,
  tokens: PracticeCluster['tokens'],
  directory: string,
) {
  const name = 'practice';
  return {
    kubernetes: {
      serviceLocatorMethod: { type: 'multiTenant' },
      clusterLocatorMethods: [
        {
          type: 'config',
          clusters: [
            { name, url, authProvider: 'practice', skipMetricsLookup: true },
          ],
        },
      ],
    },
    permission: { enabled: true },
    backend: {
      database: { client: 'better-sqlite3', connection: { directory } },
    },
    statefulApps: {
      repair: {
        enabled: true,
        backupKey: 'only-for-tests-and-at-least-32-characters',
        clusters: [
          {
            name,
            namespaces: ['course', 'lab'],
            serviceAccountToken: tokens.repair,
          },
        ],
      },
      backups: {
        enabled: true,
        keys: [testKey(1)],
        store: { type: 'local', directory: join(directory, 'backups') },
        clusters: [
          { name, namespaces: ['course'], serviceAccountToken: tokens.backup },
        ],
      },
      create: {
        enabled: true,
        clusters: [
          {
            name,
            namespaces: ['course', 'lab'],
            createNamespaces: true,
            serviceAccountToken: tokens.create,
          },
        ],
      },
      clusters: [{ name, probe: { serviceAccountToken: tokens.probe } }],
    },
  };
}
