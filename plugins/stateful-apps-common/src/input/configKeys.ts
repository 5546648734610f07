/** The keys of a config object, or of each item of a list. `true` ends the check. */
export interface ConfigKeys {
  [key: string]: ConfigKeys | true;
}

function keys(...names: string[]): ConfigKeys {
  return Object.fromEntries(names.map(name => [name, true]));
}

function inlineOrFile(...names: string[]): ConfigKeys {
  return keys(...names.flatMap(name => [name, `${name}File`]));
}

const token = inlineOrFile('serviceAccountToken');
const writableCluster = { ...keys('name', 'namespaces'), ...token };

/**
 * Every key below `statefulApps`. Backstage does not check keys at start-up and
 * has no schema at run time, so a test keeps this equal to the config.d.ts files.
 */
export const CONFIG_KEYS: ConfigKeys = {
  access: {
    adminGroups: true,
    create: keys('groups', 'clusters', 'namespaces'),
    services: keys('subjects', 'clusters', 'namespaces'),
  },
  clusters: {
    ...keys('name', 'namespaces', 'url', 'caData', 'skipTLSVerify'),
    read: token,
    probe: token,
    chartSecretNamespaces: true,
    consul: {
      ...keys('namespace', 'name', 'serverName', 'port', 'allowPlainHttp'),
      ...inlineOrFile('token', 'repairToken', 'snapshotToken', 'ca'),
      clientCertificate: inlineOrFile('cert', 'key'),
    },
    usage: {
      kubeletStats: true,
      prometheus: {
        ...keys('url', 'labels', 'tenant', 'username'),
        ...inlineOrFile('token', 'password'),
        service: keys('namespace', 'name', 'port', 'scheme', 'path'),
      },
    },
  },
  ...keys('defaultLabels', 'defaultAnnotations', 'senderOnlyPolicies'),
  images: keys('image', 'replication', 'dataVolumes', 'snapshots'),
  watch: { clusters: keys('name', 'namespaces') },
  create: {
    ...keys('enabled', 'allowedImages', 'defaults'),
    allowedSettings: keys(
      'labels',
      'podAnnotations',
      'nodeSelector',
      'tolerations',
      'priorityClassName',
    ),
    defaultImages: keys('consul', 'nginx', 'git'),
    clusters: {
      ...writableCluster,
      ...keys('createNamespaces', 'useAppSecrets'),
    },
  },
  repair: {
    ...keys('enabled', 'backupKey', 'previousBackupKeys', 'resolvedRepairs'),
    ...keys('maxBackupMiB', 'maxTotalBackupMiB', 'recoveryChecks'),
    clusters: writableCluster,
  },
  backups: {
    ...keys('enabled', 'schedule', 'keys', 'maxSnapshotMiB'),
    clusters: writableCluster,
    rehearsal: keys('schedule', 'unattended'),
    retention: keys('last', 'daily', 'weekly', 'safetyDays', 'adoptBefore'),
    store: {
      ...keys('type', 'directory', 'bucketName', 'bucketRootPath', 'region'),
      ...keys('endpoint', 's3ForcePathStyle', 'sse', 'maxAttempts'),
      ...keys('accountId', 'copyLocation'),
      credentials: keys('accessKeyId', 'secretAccessKey'),
    },
  },
  snapshots: {
    copyImage: true,
    ...keys('enabled', 'schedule'),
    retention: keys('last', 'daily', 'weekly'),
  },
  restoreTests: keys('unattended', 'schedule', 'maxGiB', 'priorityClassName'),
  protection: keys('mustSurvive'),
  velero: keys('namespaces'),
  adoptDatabaseOf: true,
  notifications: keys('enabled', 'delay'),
  ownership: keys(
    'gracePeriod',
    'fromKubernetesId',
    'includeChildGroups',
    'namespaces',
  ),
  history: keys('retention'),
};
