import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { JsonObject } from '@backstage/types';
import { stringify } from 'yaml';

/** The baseline is the Kubernetes plugin alone. */
export type Side = 'baseline' | 'plugin';

export interface BackendSettings {
  side: Side;
  apiServerUrl: string;
  /** One per viewer, because open streams are limited per user. */
  tokens: string[];
  /** An empty directory for the database and the entity file. */
  directory: string;
  /** Enables sign-in and the policy. Each user owns the entity and the app in the namespace of that name. */
  users?: string[];
  /** More top-level sections of the config. */
  config?: JsonObject;
}

export const CLUSTER = 'bench';

/** The namespace and entity name of the app that viewers have open. */
export const VIEWED_APP = 'app-00000';

/** The entity of the app in a namespace. */
export function entityOf(name: string): JsonObject {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name,
      namespace: 'default',
      annotations: { 'backstage.io/kubernetes-id': name },
    },
    spec: { type: 'service', lifecycle: 'production', owner: name },
  };
}

const WITH_USERS = {
  auth: { providers: { bench: {} } },
  permission: { enabled: true },
  statefulApps: { ownership: { fromKubernetesId: true } },
};

/** The same configuration for both sides: one cluster, the viewed entities, a real database. */
export function configFor(
  { apiServerUrl, tokens, directory, config, users }: BackendSettings,
  port: number,
): JsonObject {
  const entities = join(directory, 'entities.yaml');
  writeFileSync(
    entities,
    (users ?? [VIEWED_APP]).map(it => stringify(entityOf(it))).join('---\n'),
  );
  return {
    ...(users && WITH_USERS),
    ...config,
    app: { baseUrl: `http://127.0.0.1:${port}` },
    backend: {
      baseUrl: `http://127.0.0.1:${port}`,
      listen: { host: '127.0.0.1', port },
      database: {
        client: 'better-sqlite3',
        connection: { directory: join(directory, 'database') },
      },
      auth: {
        externalAccess: tokens.map((token, viewer) => ({
          type: 'static',
          options: { token, subject: `bench-viewer-${viewer}` },
        })),
      },
    },
    catalog: {
      locations: [{ type: 'file', target: entities }],
      // Its periodic work would count as the viewers'.
      processingInterval: { hours: 1 },
    },
    kubernetes: {
      serviceLocatorMethod: { type: 'multiTenant' },
      clusterLocatorMethods: [
        {
          type: 'config',
          clusters: [
            {
              name: CLUSTER,
              url: apiServerUrl,
              authProvider: 'serviceAccount',
              serviceAccountToken: 'bench',
              skipMetricsLookup: true,
            },
          ],
        },
      ],
    },
  };
}
