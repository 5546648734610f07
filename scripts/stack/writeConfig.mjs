import { randomBytes } from 'node:crypto';
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { stringify } from 'yaml';

/**
 * Writes what the app-config of a local run adds to `app-config.yaml`: where
 * app and backend listen, where the database is, which clusters there are.
 * Kubelets are asked only where a cluster says `kubeletStats`: it takes a right
 * by which commands can be run in every pod. Apps can be created only where a
 * cluster says `create`, and repaired where it says `repair`: with which token
 * and in which namespaces. Backups are enabled for clusters with `backup`.
 * Holds tokens, hence readable by its owner alone.
 */
export function writeConfig(
  file,
  { appPort, backendPort, databaseFolder, clusters },
) {
  const appUrl = `http://localhost:${appPort}`;
  const backendUrl = `http://localhost:${backendPort}`;
  const config = {
    app: { baseUrl: appUrl, listen: { host: '127.0.0.1', port: appPort } },
    backend: {
      baseUrl: backendUrl,
      listen: { host: '127.0.0.1', port: backendPort },
      cors: { origin: appUrl },
      database: {
        client: 'better-sqlite3',
        connection: { directory: databaseFolder },
      },
    },
    kubernetes: {
      clusterLocatorMethods: [
        {
          type: 'config',
          clusters: clusters.map(({ name, title, url, readToken }) => ({
            name,
            title,
            url,
            authProvider: 'serviceAccount',
            serviceAccountToken: readToken,
            skipMetricsLookup: true,
          })),
        },
      ],
    },
    statefulApps: {
      clusters: clusters.map(({ name, probeToken, kubeletStats = false }) => ({
        name,
        probe: { serviceAccountToken: probeToken },
        usage: { kubeletStats },
      })),
      create: createConfig(clusters),
      repair: repairConfig(clusters),
      backups: backupsConfig(clusters),
    },
  };
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  writeFileSync(file, stringify(config), { mode: 0o600 });
  chmodSync(file, 0o600);
  return { appUrl, backendUrl };
}

function createConfig(clusters) {
  const writable = clusters.filter(({ create }) => create);
  return {
    enabled: writable.length > 0,
    clusters: writable.map(({ name, create }) => ({
      name,
      namespaces: create.namespaces,
      createNamespaces: true,
      serviceAccountToken: create.token,
    })),
  };
}

function repairConfig(clusters) {
  const repairable = clusters.filter(({ repair }) => repair);
  return {
    enabled: repairable.length > 0,
    // What was saved of a practice cluster is of no use once that has ended.
    backupKey: randomBytes(32).toString('base64'),
    clusters: repairable.map(({ name, repair }) => ({
      name,
      namespaces: repair.namespaces,
      serviceAccountToken: repair.token,
    })),
  };
}

function backupsConfig(clusters) {
  const backedUp = clusters.filter(({ backup }) => backup);
  if (backedUp.length === 0) return { enabled: false };
  const { key, directory } = backedUp[0].backup;
  return {
    enabled: true,
    keys: [key],
    store: { type: 'local', directory },
    clusters: backedUp.map(({ name, backup }) => ({
      name,
      namespaces: backup.namespaces,
      serviceAccountToken: backup.token,
    })),
  };
}
