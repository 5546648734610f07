import { createBackendPlugin } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import {
  StatefulAppsService,
  statefulAppsServiceRef,
} from '@stateful-apps/backstage-plugin-node';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PracticeCluster } from 'practice-cluster';
/* eslint-disable @backstage/no-relative-monorepo-imports -- The backend does not export its test helpers. */
import { startChain } from '../../../stateful-apps-backend/src/__testUtils__/startChain';
import { testKey } from '../../../stateful-apps-backend/src/consulBackups/repository/__testUtils__/keys';

/**
 * Starts the backend plugin and its gateway against a practice cluster, and
 * returns the client that other plugins use.
 */
export async function startRealApps(
  cluster: PracticeCluster,
  options: Parameters<typeof startChain>[1] = {},
): Promise<{
  apps: StatefulAppsService;
  url: string;
  stop: () => Promise<void>;
}> {
  let apps: StatefulAppsService | undefined;
  // Repairs are refused with an in-memory database, which would lose their
  // journal.
  const directory = await mkdtemp(join(tmpdir(), 'stateful-apps-'));
  const chain = await startChain(cluster, {
    access: { adminGroups: ['user:default/anna', 'user:default/mock'] },
    ...options,
    database: { client: 'better-sqlite3', connection: { directory } },
    backups: {
      keys: [testKey(1)],
      store: {
        type: 'local',
        directory: join(directory, 'backups'),
        copyLocation: 'storage',
      },
      clusters: [
        {
          name: 'practice',
          namespaces: ['course'],
          serviceAccountToken: cluster.tokens.backup,
        },
      ],
    },
    features: [
      ...(options.features ?? []),
      mockServices.database.factory(),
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
    ],
  });
  return {
    apps: apps!,
    url: chain.url,
    stop: async () => {
      await chain.stop();
      // The backup that follows an operation can still be writing.
      await rm(directory, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
