import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { randomBytes } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { Accounts } from '../cluster/accounts';
import { TEAM_LABEL } from '../cluster/admissionRules';
import { Connection } from '../cluster/connection';
import { allCreations, Creations } from '../create/creations';
import {
  BackupStore,
  CLUSTER,
  ConsulAccessFiles,
  NARROW_CLUSTER,
  READ_ONLY_CLUSTER,
} from './settings';

/** Shared, so that backends with one database can use each other's backups. */
const BACKUP_KEY = randomBytes(32).toString('base64');

/**
 * Writes the config of a backend that reads one cluster through several
 * ServiceAccounts. Returns the file's path.
 */
export async function writeConfig(
  directory: string,
  settings: {
    port: number;
    token: string;
    connection: Connection;
    accounts: Accounts;
    /** Written here, for the read-only cluster. */
    probeTokenFile: string;
    creations: Creations;
    consul: Array<AppRef & Partial<ConsulAccessFiles>>;
    /** Where apps may be created. */
    namespaces: string[];
    /** Where apps may be repaired. */
    repaired: string[];
    /** Namespaces whose apps can be backed up. */
    backedUp: string[];
    backupStore: BackupStore;
    useAppSecrets?: boolean;
    chartSecretNamespaces?: string[];
    isGuestPlainOwner?: boolean;
    databaseDirectory?: string;
    hasDefaultLabel?: boolean;
    watched?: string[];
    configs?: object[];
    /**
     * Connection string of a PostgreSQL database, which backends can share.
     * Default: SQLite.
     */
    database?: string;
  },
): Promise<string> {
  const { port, token, connection, accounts, probeTokenFile } = settings;
  const templates = join(directory, 'templates.yaml');
  await writeFile(
    templates,
    allCreations(settings.creations)
      .map(({ template }) => stringify(template))
      .join('---\n'),
  );
  const url = `http://127.0.0.1:${port}`;
  const cluster = (name: string, serviceAccountToken: string) => ({
    name,
    url: connection.url,
    caData: connection.caData,
    authProvider: 'serviceAccount',
    serviceAccountToken,
    skipMetricsLookup: true,
  });
  const config = {
    app: {
      title: 'Test on a real cluster',
      baseUrl: url,
      // Without it the built app has none of its plugins.
      packages: 'all',
    },
    organization: { name: 'Test' },
    backend: {
      baseUrl: url,
      listen: { host: '127.0.0.1', port },
      // The page is plain HTTP, as this backend is.
      csp: { 'upgrade-insecure-requests': false },
      database: settings.database
        ? { client: 'pg', connection: settings.database }
        : {
            client: 'better-sqlite3',
            connection: {
              directory:
                settings.databaseDirectory ?? join(directory, 'database'),
            },
          },
      // Offers the backend's own actions to templates.
      actions: { pluginSources: ['stateful-apps'] },
      auth: {
        externalAccess: [
          {
            type: 'static',
            // The gateway serves only this subject, and the tests call its
            // streams directly.
            options: { token, subject: 'plugin:stateful-apps' },
          },
        ],
      },
    },
    auth: {
      environment: 'development',
      providers: {
        guest: {
          userEntityRef: 'user:default/guest',
          ownershipEntityRefs: ['user:default/guest', 'group:default/guests'],
        },
      },
    },
    permission: { enabled: true },
    catalog: {
      locations: [
        { type: 'file', target: templates, rules: [{ allow: ['Template'] }] },
      ],
    },
    kubernetes: {
      serviceLocatorMethod: { type: 'multiTenant' },
      clusterLocatorMethods: [
        {
          type: 'config',
          clusters: [
            cluster(CLUSTER, accounts.read),
            cluster(NARROW_CLUSTER, accounts.narrow),
            cluster(READ_ONLY_CLUSTER, accounts.read),
          ],
        },
      ],
    },
    statefulApps: {
      ...(settings.hasDefaultLabel !== false && {
        defaultLabels: { [TEAM_LABEL]: 'platform' },
      }),
      ...(settings.watched && {
        watch: { clusters: settings.watched.map(name => ({ name })) },
      }),
      ...(settings.isGuestPlainOwner && {
        access: { adminGroups: ['group:default/platform'] },
      }),
      clusters: [
        {
          name: CLUSTER,
          probe: { serviceAccountToken: accounts.probe },
          usage: { kubeletStats: true },
          chartSecretNamespaces: settings.chartSecretNamespaces,
          consul: settings.consul.map(({ cluster: _, ...access }) => access),
        },
        {
          name: NARROW_CLUSTER,
          probe: { serviceAccountToken: accounts.narrowProbe },
        },
        {
          name: READ_ONLY_CLUSTER,
          probe: { serviceAccountTokenFile: probeTokenFile },
        },
      ],
      create: {
        enabled: true,
        clusters: [
          {
            name: CLUSTER,
            namespaces: settings.namespaces,
            serviceAccountToken: accounts.create,
            useAppSecrets: settings.useAppSecrets,
          },
        ],
      },
      backups: {
        enabled: true,
        keys: [settings.backupStore.key],
        schedule: 'off',
        store: {
          type: 'local',
          directory: settings.backupStore.directory,
          copyLocation: 'remote',
        },
        clusters: [
          {
            name: CLUSTER,
            namespaces: settings.backedUp,
            serviceAccountToken: accounts.backup,
          },
        ],
      },
      repair: {
        enabled: true,
        backupKey: BACKUP_KEY,
        // Small enough for a test to exceed it.
        maxBackupMiB: 32,
        clusters: [
          {
            name: CLUSTER,
            namespaces: settings.repaired,
            serviceAccountToken: accounts.repair,
          },
        ],
      },
    },
  };
  const file = join(directory, 'app-config.yaml');
  // Both hold tokens.
  await writeFile(probeTokenFile, accounts.boundProbe, { mode: 0o600 });
  await writeFile(
    file,
    stringify([config, ...(settings.configs ?? [])].reduce(merge)),
    { mode: 0o600 },
  );
  return file;
}

function merge(base: any, added: any): any {
  if (Array.isArray(base)) return base.concat(added);
  if (typeof base !== 'object') return added;
  return {
    ...base,
    ...Object.fromEntries(
      Object.entries(added).map(([key, it]) => [key, merge(base[key], it)]),
    ),
  };
}
