import { probedNamespaces } from './namespaces.mjs';
import { clusterVariable, tokenVariable } from './secrets.mjs';
import { teamSections, templateSection } from './teams.mjs';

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

const isObject = value => value?.constructor === Object;

/** Merges as Backstage does: objects key by key, anything else as a whole. */
function merge(base, override) {
  if (!isObject(base) || !isObject(override)) return override ?? base;
  const keys = Object.keys({ ...base, ...override });
  return Object.fromEntries(
    keys.map(key => [key, merge(base[key], override[key])]),
  );
}

/** Whether the Kubernetes plugin has the cluster without `connect`. */
export const isListed = (cluster, { listed }) =>
  cluster.listed ?? listed.some(({ name }) => name === cluster.name);

/** With the allow-all policy, only the access rules keep teams apart. */
export const allowsFeatures = (
  { accessRules, adminGroups },
  { policy, hasAdmins },
) =>
  policy !== 'allow-all' ||
  hasAdmins ||
  Boolean(accessRules && adminGroups?.length);

function addressOf(cluster) {
  const { url, caData, skipTLSVerify } = cluster;
  return {
    // The address is unknown if there is no kubeconfig.
    url: url ?? variable(clusterVariable(cluster, 'url')),
    caData: url ? caData : variable(clusterVariable(cluster, 'ca_data')),
    skipTLSVerify,
  };
}

function kubernetesSection(clusters, backstage) {
  const shared = clusters
    .filter(it => !it.dedicated && !isListed(it, backstage))
    .map(cluster => ({
      name: cluster.name,
      ...addressOf(cluster),
      authProvider: 'serviceAccount',
      ...tokenOf(cluster, 'read'),
    }));
  const serviceLocatorMethod = { type: 'multiTenant' };
  if (shared.length > 0) {
    return {
      serviceLocatorMethod,
      clusterLocatorMethods: [{ type: 'config', clusters: shared }],
    };
  }
  if (backstage.lists.kubernetes.length > 0 || clusters.some(it => it.listed))
    return undefined;
  // The Kubernetes plugin, which hosts the gateway, starts only with these keys.
  return {
    ...(!backstage.hasServiceLocator && { serviceLocatorMethod }),
    clusterLocatorMethods: [],
  };
}

/** `watch` hides every other cluster, so only choices that were saved with it keep it. */
function watchSection(clusters) {
  if (clusters.every(it => it.dedicated || it.readAll)) return undefined;
  return {
    clusters: clusters.map(cluster => ({
      name: cluster.name,
      namespaces: cluster.readAll ? undefined : probedNamespaces(cluster),
    })),
  };
}

function pluginCluster(cluster, backstage) {
  const { name, dedicated, readAll, prometheus, settings } = cluster;
  const namespaces = probedNamespaces(cluster);
  const generated = {
    name,
    ...(dedicated && !isListed(cluster, backstage) && addressOf(cluster)),
    ...(dedicated && !readAll && { namespaces }),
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
  const { clusters, keys = {}, backupStore } = all;
  const enabled = allowsFeatures(all, backstage);
  const section = (feature, account, shared, perCluster = () => ({})) => {
    const chosen = clusters.filter(it => it.features.includes(feature));
    if (chosen.length === 0) return undefined;
    return {
      enabled,
      ...shared,
      clusters: chosen.map(cluster => ({
        name: cluster.name,
        namespaces: cluster.namespaces,
        ...tokenOf(cluster, account),
        ...perCluster(cluster),
      })),
    };
  };
  const keysOf = feature =>
    backstage.keys[feature]
      ? []
      : Object.keys(keys[feature] ?? {}).map(variable);
  const orNothing = list => (list.length > 0 ? list : undefined);
  const [backupKey, ...previousKeys] = keysOf('repair');

  const create = section('create', 'create', {}, ({ appSecrets }) => ({
    useAppSecrets: appSecrets || undefined,
  }));
  const repair = section('repair', 'repair', {
    backupKey,
    previousBackupKeys: orNothing(previousKeys),
  });
  const backups = section('backups', 'backup', {
    keys: orNothing(keysOf('backups')),
    schedule: backstage.hasSchedule ? undefined : '6h',
    store: backupStore ?? undefined,
  });
  const schedule = { frequency: { seconds: 10 }, timeout: { seconds: 30 } };
  const kubernetes = kubernetesSection(clusters, backstage);
  // Node.js otherwise stops the upload of a restore after five minutes.
  const server =
    repair && !backstage.hasRequestTimeout
      ? { requestTimeout: { minutes: 20 } }
      : undefined;
  // Backstage replaces lists, so the company's own overrides are repeated.
  const logger = backstage.logOverrides && {
    overrides: [QUIET_GATEWAY, ...backstage.logOverrides],
  };
  const isAlreadySet =
    backstage.hasPermissions && clusters.every(it => it.dedicated);
  const setsPermissions =
    all.enablePermissions ??
    (enabled && (create || repair || backups) && !isAlreadySet);
  return {
    ...(kubernetes && { kubernetes }),
    statefulApps: {
      ...teamSections(all, backstage),
      ...((create || repair || backups) && {
        allowMissingTokens: all.allowMissingTokens,
      }),
      watch: watchSection(clusters),
      clusters: clusters.map(it => pluginCluster(it, backstage)),
      create,
      repair,
      backups,
    },
    ...(setsPermissions && { permission: { enabled: true } }),
    ...((server || logger) && { backend: { server, logger } }),
    ...((create || all.templateOwner) && {
      catalog: {
        providers: {
          // Gives a created app its catalog page.
          statefulApps:
            backstage.hasProvider || !create ? undefined : { schedule },
          statefulAppsTemplates: templateSection(all),
        },
      },
    }),
  };
}

/** Separates the sections that `connect` may write from those to merge by hand. */
export function splitConfig(config, { lists, isConfigEdited }) {
  const part = isManual =>
    Object.fromEntries(
      Object.entries(config).filter(
        ([key]) => (isConfigEdited || lists[key]?.length > 0) === isManual,
      ),
    );
  return { generated: part(false), manual: part(true) };
}
