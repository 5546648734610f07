import { Config } from '@backstage/config';
import { ANNOTATION_KUBERNETES_AUTH_PROVIDER } from '@backstage/plugin-kubernetes-common';
import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import {
  FaultBoundary,
  requireNamespaceList,
} from '@stateful-apps/backstage-plugin-common/internal';
import { ConsulAccess, readConsulAccess } from './consulAccess';
import {
  PrometheusSettings,
  readPrometheusSettings,
} from './prometheusSettings';
import { readTokenSetting, TextSetting } from './secretSetting';
import { readClusterName, WriteSettings, WriteUse } from './writeSettings';

/** The key of the cluster's auth strategy in the Kubernetes plugin. */
export function authProviderOf(cluster: ClusterDetails): string {
  return cluster.authMetadata[ANNOTATION_KUBERNETES_AUTH_PROVIDER] ?? '';
}

/** The `statefulApps` settings of one cluster. */
export interface ClusterSettings {
  /** Set if the cluster's entry is invalid. No credential is then used for it. */
  isInvalid?: true;
  /** The cluster's address, if it does not come from the Kubernetes plugin. */
  details?: ClusterDetails;
  /** Lists and watches the cluster in place of the Kubernetes plugin's credential. */
  read?: TextSetting;
  probe?: TextSetting;
  /** Mistakes in the config that may explain why probes are forbidden. */
  probeProblem?: string;
  kubeletStats: boolean;
  prometheus?: PrometheusSettings;
  /** Consul clusters that require a token or a certificate. */
  consul: readonly ConsulAccess[];
  /** Where the Secrets of Consul's Helm chart may be read, as names and patterns. */
  chartSecretNamespaces?: string[];
  /** Absent if apps cannot be created in this cluster. */
  create?: WriteSettings;
  /** Absent if apps in this cluster cannot be repaired. */
  repair?: WriteSettings;
  /** Absent if apps in this cluster are not backed up. */
  backup?: WriteSettings;
}

/**
 * Merges `statefulApps.clusters` with the write settings, by cluster name.
 * Throws if an entry has no name.
 */
export function readClusterSettings(
  config: Config,
  boundary: FaultBoundary,
  writes: Partial<Record<WriteUse, ReadonlyMap<string, WriteSettings>>> = {},
): ReadonlyMap<string, ClusterSettings> {
  const settings = new Map<string, ClusterSettings>();
  const path = 'statefulApps.clusters';
  const entries = config.getOptionalConfigArray(path) ?? [];
  for (const cluster of entries) {
    const name = readClusterName(cluster, entries);
    const read = boundary.attempt('cluster', () => {
      if (settings.has(name))
        throw new Error(`${path} lists the cluster '${name}' twice`);
      return readCluster(cluster, name, boundary);
    });
    settings.set(
      name,
      read ?? { isInvalid: true, kubeletStats: false, consul: [] },
    );
  }
  for (const use of ['create', 'repair', 'backup'] as const) {
    for (const [name, value] of writes[use] ?? []) {
      settings.set(name, {
        kubeletStats: false,
        consul: [],
        ...settings.get(name),
        [use]: value,
      });
    }
  }
  return settings;
}

function readCluster(
  cluster: Config,
  name: string,
  boundary: FaultBoundary,
): ClusterSettings {
  const at = `statefulApps.clusters['${name}']`;
  const url = cluster.getOptionalString('url')?.trim().replace(/\/+$/, '');
  return {
    ...(url && {
      details: {
        name,
        url,
        caData: cluster.getOptionalString('caData'),
        skipTLSVerify: cluster.getOptionalBoolean('skipTLSVerify'),
        authMetadata: {},
      },
    }),
    read: readTokenSetting(cluster.getOptionalConfig('read'), `${at}.read`),
    probe: readTokenSetting(cluster.getOptionalConfig('probe'), `${at}.probe`),
    kubeletStats: cluster.getOptionalBoolean('usage.kubeletStats') ?? false,
    prometheus: readPrometheusSettings(cluster, at),
    consul: readConsulAccess(cluster, at, boundary),
    ...(cluster.has('chartSecretNamespaces') && {
      chartSecretNamespaces: boundary.attempt('consul-access', () =>
        requireNamespaceList(
          cluster.get('chartSecretNamespaces'),
          `${at}.chartSecretNamespaces`,
        ),
      ),
    }),
  };
}

/** The Consul access settings of one StatefulSet. */
export function consulAccessFor(
  { consul }: ClusterSettings,
  member: { namespace: string; app?: string },
): ConsulAccess | undefined {
  return consul.find(
    ({ namespace, name }) =>
      namespace === member.namespace && name === member.app,
  );
}
