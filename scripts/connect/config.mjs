import { clusterVariable, tokenVariable } from './secrets.mjs';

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

function kubernetesCluster(cluster) {
  const { name, url, caData, skipTLSVerify } = cluster;
  return {
    name,
    // The address is unknown if there is no kubeconfig.
    url: url ?? variable(clusterVariable(cluster, 'url')),
    caData: url ? caData : variable(clusterVariable(cluster, 'ca_data')),
    skipTLSVerify,
    authProvider: 'serviceAccount',
    ...tokenOf(cluster, 'read'),
  };
}

function pluginCluster(cluster) {
  const { name, prometheus, settings } = cluster;
  const generated = {
    name,
    // Its own read token keeps the plugin working if the Kubernetes plugin
    // already has this cluster, with any authProvider.
    read: tokenOf(cluster, 'read'),
    probe: tokenOf(cluster, 'probe'),
    ...(prometheus && { usage: { prometheus } }),
  };
  return merge(generated, settings);
}

/** The Backstage config of all saved clusters. It names secrets only as variables. */
export function buildConfig({ clusters, keys = {}, backupStore }, backstage) {
  const enabled = backstage.policy !== 'allow-all';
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
  return {
    kubernetes: {
      serviceLocatorMethod: { type: 'multiTenant' },
      clusterLocatorMethods: [
        { type: 'config', clusters: clusters.map(kubernetesCluster) },
      ],
    },
    statefulApps: {
      watch: {
        clusters: clusters.map(({ name, namespaces }) => ({
          name,
          namespaces,
        })),
      },
      clusters: clusters.map(pluginCluster),
      create,
      repair,
      backups,
    },
    ...(enabled &&
      (create || repair || backups) && { permission: { enabled: true } }),
    // Node.js otherwise stops the upload of a restore after five minutes.
    ...(repair &&
      !backstage.hasRequestTimeout && {
        backend: { server: { requestTimeout: { minutes: 20 } } },
      }),
    // Gives a created app its catalog page.
    ...(create &&
      !backstage.hasProvider && {
        catalog: { providers: { statefulApps: { schedule } } },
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
