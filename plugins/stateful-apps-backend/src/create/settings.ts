import { Config } from '@backstage/config';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import {
  asRecord,
  connectCommand,
  DefaultImages,
  matchesNamespace,
  ObjectMetadata,
  parseDefaultMetadata,
  parseNamespaceList,
  POD_OPTIONS,
  readDefaultImages,
  splitList,
} from '@stateful-apps/backstage-plugin-common/internal';
import { AllowedSettings, PreflightFacts } from '@stateful-apps/engine/create';
import { withConfigProblems } from '../lib/config';
import { readWatchScope } from '../watch/watchScope';

/** Where apps may be created in one cluster. */
interface CreateClusterSettings {
  /** Names and patterns; test with `matchesNamespace`. */
  namespaces: string[];
  /** Whether missing namespaces are created with an app. */
  createNamespaces: boolean;
  /** Whether the gateway may read the Secrets of Consul clusters created here. */
  useAppSecrets?: boolean;
}

/** `statefulApps.create`, without its tokens. */
export interface CreateSettings {
  /** Why creation is disabled, and the fix. Absent if it is enabled. */
  off?: string;
  /** Set if a mistake in the config disabled it. Which components the apps describe is then unknown. */
  fault?: string;
  /** Why no app can be backed up, although backups are enabled. */
  backupStoreError?: string;
  /** By the cluster's name in the Kubernetes plugin. */
  clusters: ReadonlyMap<string, CreateClusterSettings>;
  /** Image references and patterns. If absent, any image is allowed. */
  allowedImages?: string[];
  /** For each app in `statefulApps.clusters[].consul`, by `cluster/namespace/name`: whether it has a token that can read. */
  consulTokens?: ReadonlyMap<string, boolean>;
  defaultImages?: DefaultImages;
  /** The value of `statefulApps.create.defaults`. */
  defaults?: unknown;
  allowedSettings?: AllowedSettings;
  /** The labels and annotations of new apps. */
  defaultMetadata?: ObjectMetadata;
  /** `statefulApps.senderOnlyPolicies`. */
  senderOnlyPolicies?: readonly string[];
}

const PATH = 'statefulApps.create';

/**
 * Reads `statefulApps.create`. Creation also requires the permission framework,
 * because without it every user is allowed everything. It is limited to what is
 * watched, because any other app would never be shown or backed up.
 */
export function readCreateSettings(config: Config): CreateSettings {
  // A pull request gets these images even if creation is disabled.
  const images = config.has(`${PATH}.defaultImages`) && {
    defaultImages: readDefaultImages(config),
  };
  const off = (reason: string): CreateSettings => ({
    off: reason,
    clusters: new Map(),
    ...images,
  });
  if (config.getOptionalBoolean(`${PATH}.enabled`) !== true) {
    return off(
      withConfigProblems(
        config,
        `${PATH}.enabled`,
        `Creating apps is disabled. Set ${PATH}.enabled to true, and list clusters and namespaces in ${PATH}.clusters. "${connectCommand({}, '--features create')}" does both.`,
      ),
    );
  }
  if (config.getOptionalBoolean('permission.enabled') !== true) {
    return off(
      'Creating apps is disabled, because every signed-in user could create and delete apps. Set permission.enabled to true.',
    );
  }
  const clusters = new Map<string, CreateClusterSettings>();
  const scope = readWatchScope(config);
  for (const cluster of config.getOptionalConfigArray(`${PATH}.clusters`) ??
    []) {
    const name = cluster.getString('name').trim();
    if (scope && !scope.has(name)) continue;
    const entries = parseNamespaceList(cluster.get('namespaces'));
    clusters.set(name, {
      namespaces:
        scope?.get(name)?.filter(it => matchesNamespace(entries, it)) ??
        entries,
      createNamespaces: cluster.getOptionalBoolean('createNamespaces') ?? false,
      ...(cluster.getOptionalBoolean('useAppSecrets') && {
        useAppSecrets: true,
      }),
    });
  }
  if (clusters.size > 0)
    return {
      clusters,
      allowedImages: readAllowedImages(config),
      consulTokens: readConsulTokens(config),
      defaults: config.getOptional(`${PATH}.defaults`),
      ...(config.has(`${PATH}.allowedSettings`) && {
        allowedSettings: Object.fromEntries(
          POD_OPTIONS.map(it => [
            it,
            readList(config, `${PATH}.allowedSettings.${it}`),
          ]),
        ),
      }),
      defaultMetadata: parseDefaultMetadata(config.getOptional('statefulApps')),
      senderOnlyPolicies: config.getOptionalStringArray(
        'statefulApps.senderOnlyPolicies',
      ),
      ...images,
    };
  return off(
    withConfigProblems(
      config,
      `${PATH}.clusters`,
      `No cluster is configured for creating apps. List clusters and namespaces in ${PATH}.clusters.`,
    ),
  );
}

/** Also applies to upgrades where creating apps is disabled. */
export function readAllowedImages(config: Config): string[] | undefined {
  return readList(config, `${PATH}.allowedImages`);
}

/** The gateway validates these entries, and a mistake in one must not disable creation. */
function readConsulTokens(config: Config): Map<string, boolean> {
  const records = (list: unknown) =>
    [list].flat().map(it => asRecord(it) ?? {});
  return new Map(
    records(config.getOptional('statefulApps.clusters')).flatMap(cluster =>
      records(cluster.consul).map((it): [string, boolean] => [
        `${cluster.name}/${it.namespace}/${it.name}`,
        Boolean(
          it.token || it.tokenFile || it.snapshotToken || it.snapshotTokenFile,
        ),
      ]),
    ),
  );
}

/** Why the gateway would have no ACL token for an app. Its entry takes precedence over its Secret. */
export function missingAclToken(
  settings: CreateSettings,
  ref: AppRef,
): PreflightFacts['missingAclToken'] {
  const hasToken = settings.consulTokens?.get(
    `${ref.cluster}/${ref.namespace}/${ref.name}`,
  );
  if (hasToken !== undefined) return hasToken ? undefined : 'entry';
  return settings.clusters.get(ref.cluster)?.useAppSecrets
    ? undefined
    : 'useAppSecrets';
}

function readList(config: Config, key: string): string[] | undefined {
  const value = config.getOptional(key);
  return typeof value === 'string'
    ? splitList(value)
    : config.getOptionalStringArray(key)?.flatMap(splitList);
}
