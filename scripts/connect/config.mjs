import { storeSection } from './backupStore.mjs';
import { merge } from './configFiles.mjs';
import { usesAppSecrets } from './grants.mjs';
import { probedNamespaces } from './namespaces.mjs';
import { clusterVariable, tokenVariable } from './secrets.mjs';
import { teamSections, templateSection } from './teams.mjs';
import { veleroSection } from './velero.mjs';

/** Each health query would otherwise add a line to the request log. */
const QUIET_GATEWAY = {
  matchers: {
    type: 'incomingRequest',
    url: '/^/api/kubernetes/stateful-apps-gateway//',
  },
  level: 'warn',
};

const variable = name => `\${${name}}`;

const tokenOf = (cluster, account) => ({
  serviceAccountToken: variable(tokenVariable(cluster, account)),
});

/** Whether the Kubernetes plugin has the cluster without `connect`. */
export const isListed = (cluster, { listed }) =>
  cluster.listed ?? listed.some(({ name }) => name === cluster.name);

/** With the allow-all policy, only the access rules keep teams apart. */
export const allowsFeatures = (
  { accessRules, adminGroups },
  { policy, hasAdmins, leavesAllToPolicy },
) =>
  policy !== 'allow-all' ||
  (!leavesAllToPolicy &&
    (hasAdmins || Boolean(accessRules && adminGroups?.length)));

function addressOf(cluster) {
  const { url, caData, skipTLSVerify } = cluster;
  return {
    // The address is unknown if there is no kubeconfig.
    url: url ?? variable(clusterVariable(cluster, 'url')),
    caData: url ? caData : variable(clusterVariable(cluster, 'ca_data')),
    skipTLSVerify,
  };
}

/** Whether the host may have clusters in files that are not here, as Developer Hub has in `pluginConfig`. */
export const mayHideClusters = ({ clusters }, backstage) =>
  !backstage.isRepository &&
  !backstage.generatesKubernetes &&
  !clusters.some(it => it.listed === false);

/** The Kubernetes plugin, which hosts the gateway, starts only with these keys. */
function kubernetesSection(all, backstage) {
  if (all.clusters.some(it => it.listed) || mayHideClusters(all, backstage))
    return undefined;
  return {
    serviceLocatorMethod: { type: 'multiTenant' },
    clusterLocatorMethods: [],
  };
}

/** `watch` hides every other cluster, so it lists all that are connected. */
function watchSection({ watch, clusters }) {
  if (!watch) return undefined;
  return {
    clusters: clusters.map(cluster => ({
      name: cluster.name,
      namespaces: cluster.readAll ? undefined : probedNamespaces(cluster),
    })),
  };
}

function pluginCluster(cluster, backstage) {
  const { name, readAll, prometheus, settings } = cluster;
  const namespaces = probedNamespaces(cluster);
  const generated = {
    name,
    ...(!isListed(cluster, backstage) && addressOf(cluster)),
    ...(!readAll && { namespaces }),
    // Its own read token keeps the plugin working if the Kubernetes plugin
    // already has this cluster, with any authProvider.
    read: tokenOf(cluster, readAll ? 'read-all' : 'read'),
    ...((namespaces.length > 0 || prometheus?.service) && {
      probe: tokenOf(cluster, 'probe'),
    }),
    ...(cluster.chartSecrets?.length > 0 && {
      chartSecretNamespaces: cluster.chartSecrets,
    }),
    ...(prometheus && { usage: { prometheus } }),
  };
  return merge(generated, settings);
}

/** The Backstage config of all saved clusters. It names secrets only as variables. */
export function buildConfig(all, backstage) {
  const { clusters, keys = {} } = all;
  const enabled = allowsFeatures(all, backstage);
  const section = (feature, account, shared, perCluster) => {
    const chosen = clusters.filter(it => it.features.includes(feature));
    if (chosen.length === 0) return undefined;
    return {
      enabled,
      ...shared,
      clusters: chosen.map(cluster => ({
        name: cluster.name,
        namespaces: cluster.namespaces,
        ...tokenOf(cluster, account),
        ...perCluster?.(cluster),
      })),
    };
  };
  const keysOf = feature =>
    backstage.keys[feature]
      ? []
      : Object.keys(keys[feature] ?? {}).map(variable);
  const orNothing = list => (list.length > 0 ? list : undefined);
  const [backupKey, ...previousKeys] = keysOf('repair');

  const create = section('create', 'create', {}, cluster => ({
    useAppSecrets: usesAppSecrets(cluster) || undefined,
  }));
  const repair = section('repair', 'repair', {
    backupKey,
    previousBackupKeys: orNothing(previousKeys),
  });
  const backups = section('backups', 'backup', {
    keys: orNothing(keysOf('backups')),
    store: storeSection(all),
  });
  const schedule = { frequency: { seconds: 10 }, timeout: { seconds: 30 } };
  const setsPermissions =
    all.enablePermissions ?? (enabled && (create || repair || backups));
  return {
    kubernetes: kubernetesSection(all, backstage),
    statefulApps: {
      ...teamSections(all, backstage),
      watch: watchSection(all),
      clusters: clusters.map(it => pluginCluster(it, backstage)),
      create,
      repair,
      backups,
      snapshots: clusters.some(it => it.features.includes('snapshots'))
        ? { enabled }
        : undefined,
      restoreTests: clusters.some(it => it.features.includes('restore-tests'))
        ? { unattended: enabled }
        : undefined,
      velero: veleroSection(clusters),
    },
    ...(setsPermissions && { permission: { enabled: true } }),
    backend: {
      // Node.js otherwise stops the upload of a restore after five minutes.
      server: repair && { requestTimeout: { minutes: 20 } },
      logger: { overrides: [QUIET_GATEWAY] },
    },
    // Backstage would show a task of a crashed backend as running for a day.
    ...((create || repair) && { scaffolder: { taskTimeout: { minutes: 2 } } }),
    ...((create || all.templateOwner) && {
      catalog: {
        providers: {
          // Gives a created app its catalog page.
          statefulApps: create && { schedule },
          statefulAppsTemplates: templateSection(all),
        },
      },
    }),
  };
}
