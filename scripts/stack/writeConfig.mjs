import { randomBytes } from 'node:crypto';
import { chmodSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { stringify } from 'yaml';

/**
 * Writes the overlay of `app-config.yaml` for a local run: ports, database and
 * clusters. It contains tokens, so only its owner can read it.
 *
 * A cluster's `create`, `repair` and `backup` enable those features, each with
 * a token and namespaces. `kubeletStats` is opt-in, because its RBAC permission
 * also allows running commands in every pod.
 */
export function writeConfig(
  file,
  { appPort, backendPort, databaseFolder, clusters, testsRestores = false },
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
      snapshots: { enabled: clusters.some(({ repair }) => repair) },
      restoreTests: { unattended: testsRestores },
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
      ...(create.useAppSecrets && { useAppSecrets: true }),
      serviceAccountToken: create.token,
    })),
  };
}

function repairConfig(clusters) {
  const repairable = clusters.filter(({ repair }) => repair);
  return {
    enabled: repairable.length > 0,
    // A new key per run is enough: repair backups are useless once their
    // practice cluster has stopped.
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
    // The tutorial starts with an unprotected Consul.
    schedule: 'off',
    // The directory is on this host, outside the practice cluster.
    store: { type: 'local', directory, copyLocation: 'remote' },
    clusters: backedUp.map(({ name, backup }) => ({
      name,
      namespaces: backup.namespaces,
      serviceAccountToken: backup.token,
    })),
  };
}
