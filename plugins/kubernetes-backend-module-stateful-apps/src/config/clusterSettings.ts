import { Config } from '@backstage/config';
import { ANNOTATION_KUBERNETES_AUTH_PROVIDER } from '@backstage/plugin-kubernetes-common';
import { ClusterDetails } from '@backstage/plugin-kubernetes-node';
import { ConsulAccess, readConsulAccess } from './consulAccess';
import { readTokenSetting, TextSetting } from './secretSetting';
import { readClusterName, WriteSettings, WriteUse } from './writeSettings';

/** The key of the cluster's strategy among those of plugin-kubernetes. */
export function authProviderOf(cluster: ClusterDetails): string {
  return cluster.authMetadata[ANNOTATION_KUBERNETES_AUTH_PROVIDER] ?? '';
}

/** What the configuration says about one cluster. */
export interface ClusterSettings {
  /** Lists and watches the cluster in place of the Kubernetes plugin's credential. */
  read?: TextSetting;
  probe?: TextSetting;
  /** Mistakes in the config that may explain why probes are forbidden. */
  probeProblem?: string;
  kubeletStats: boolean;
  /** Consul servers that are asked with a token or a certificate. */
  consul: readonly ConsulAccess[];
  /** Left out where apps are not created. */
  create?: WriteSettings;
  /** Left out where apps are not repaired. */
  repair?: WriteSettings;
  /** Absent if apps in this cluster are not backed up. */
  backup?: WriteSettings;
}

/** Reads `statefulApps.clusters`, beside what may be written there; names are keys. Throws where it contradicts itself. */
export function readClusterSettings(
  config: Config,
  writes: Partial<Record<WriteUse, ReadonlyMap<string, WriteSettings>>> = {},
): ReadonlyMap<string, ClusterSettings> {
  const settings = new Map<string, ClusterSettings>();
  const path = 'statefulApps.clusters';
  const entries = config.getOptionalConfigArray(path) ?? [];
  for (const cluster of entries) {
    const name = readClusterName(cluster, entries);
    if (settings.has(name)) {
      throw new Error(`${path} lists the cluster '${name}' twice`);
    }
    settings.set(name, {
      read: readTokenSetting(
        cluster.getOptionalConfig('read'),
        `${path}['${name}'].read`,
      ),
      probe: readTokenSetting(
        cluster.getOptionalConfig('probe'),
        `${path}['${name}'].probe`,
      ),
      kubeletStats: cluster.getOptionalBoolean('usage.kubeletStats') ?? false,
      consul: readConsulAccess(cluster, `${path}['${name}']`),
    });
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

/** What the configuration has for the servers of one StatefulSet. */
export function consulAccessFor(
  { consul }: ClusterSettings,
  member: { namespace: string; app?: string },
): ConsulAccess | undefined {
  return consul.find(
    ({ namespace, name }) =>
      namespace === member.namespace && name === member.app,
  );
}
