import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { Config } from '@backstage/config';
import {
  AuthenticationStrategy,
  ClusterDetails,
  KubernetesClustersSupplier,
} from '@backstage/plugin-kubernetes-node';
import {
  ConfigProblem,
  connectCommand,
  describeConfigProblems,
  findConfigProblems,
  shellCommand,
  StartupFault,
  summarizeFault,
} from '@stateful-apps/backstage-plugin-common/internal';
import {
  GatewayCluster,
  GatewayError,
} from '@stateful-apps/backstage-plugin-node';
import { authProviderOf, ClusterSettings } from './clusterSettings';
import { TokenLifetimes } from './TokenLifetimes';

/** Whether two entries have the same address and the same TLS verification. */
function isSameCluster(a: ClusterDetails, b: ClusterDetails): boolean {
  return (
    a.url === b.url &&
    a.caData === b.caData &&
    a.caFile === b.caFile &&
    Boolean(a.skipTLSVerify) === Boolean(b.skipTLSVerify)
  );
}

/** Reports a cluster of `statefulApps.clusters` that the Kubernetes plugin has under another name. */
function findTwin(
  { name, url }: ClusterDetails,
  listed: ClusterDetails[],
): ConfigProblem[] {
  const twins = listed.filter(it => it.url.replace(/\/+$/, '') === url);
  if (twins.length === 0 || twins.some(it => it.name === name)) return [];
  const command = connectCommand(
    { cluster: name },
    shellCommand`--name ${twins[0].name}`,
  );
  const message = `The Kubernetes plugin has cluster '${name}' under another name, so its apps can appear twice. Run "${command}".`;
  return [{ setting: 'statefulApps.clusters.url', cluster: name, message }];
}

/** Providers whose credential is a token that the user's browser sends along. */
const CLIENT_SIDE: ReadonlySet<string> = new Set(['aks', 'google', 'oidc']);

export const READ_TOKEN_ADVICE = `Run "${connectCommand({}, '--read-all')}", or set statefulApps.clusters[].read.serviceAccountToken for this cluster. Keep its authProvider.`;

/**
 * Why the cluster with one name cannot be watched, and the fix; `undefined` if
 * it can. A watch outlives a user's visit, so it needs a server-side
 * credential. Credentials are configured by name, so with duplicate names one
 * could go to the wrong cluster.
 */
function unwatchableReason(
  [cluster, ...others]: readonly ClusterDetails[],
  strategies: { [provider: string]: AuthenticationStrategy },
  hasReadToken: boolean,
): string | undefined {
  if (others.length > 0) {
    return `The Kubernetes plugin has ${others.length + 1} clusters with this name, so a credential could go to the wrong one. Give each a unique name in kubernetes.clusterLocatorMethods or the catalog.`;
  }
  if (hasReadToken) return undefined;
  const provider = authProviderOf(cluster);
  if (!strategies[provider]) {
    return `The Kubernetes plugin has no strategy for this cluster's auth provider '${provider}'. Correct the cluster's authProvider.`;
  }
  if (CLIENT_SIDE.has(provider)) {
    return `The Kubernetes plugin reads this cluster with each user's own '${provider}' token, which cannot keep a watch open. ${READ_TOKEN_ADVICE}`;
  }
  return undefined;
}

/**
 * Cache lifetime of the cluster list. A catalog supplier queries the catalog on
 * every call.
 */
const TTL_MS = 30_000;

const NO_SETTINGS: ClusterSettings = { kubeletStats: false, consul: [] };

/**
 * Clusters by name. Different clusters with one name are all kept, so that the
 * clash is detected.
 */
type Clusters = ReadonlyMap<string, readonly ClusterDetails[]>;

/** The clusters of the Kubernetes plugin and of `statefulApps.clusters`, with their settings. */
export class ClusterDirectory {
  #cached?: { until: number; clusters: Promise<Clusters> };
  #problems: ConfigProblem[] = [];
  readonly #reported = new Set<string>();
  readonly #lifetimes: TokenLifetimes;

  constructor(
    private readonly options: {
      clusterSupplier: KubernetesClustersSupplier;
      authStrategyMap: { [provider: string]: AuthenticationStrategy };
      /** Absent if `statefulApps.clusters` cannot be read. */
      settings?: ReadonlyMap<string, ClusterSettings>;
      faults?: StartupFault[];
      auth: AuthService;
      logger: LoggerService;
      /** The app config, to check it for mistakes. */
      config?: Config;
    },
  ) {
    this.#lifetimes = new TokenLifetimes(options.logger);
    this.#checkConfig();
  }

  async list(): Promise<GatewayCluster[]> {
    const clusters = await this.#clusters();
    const { faults = [] } = this.options;
    const listed = [...clusters.values()].map(
      async (named): Promise<GatewayCluster> => {
        const [cluster] = named;
        const settings = this.settingsOf(cluster.name);
        const message = this.#whyNotReadable(named);
        const configProblems = this.#problems
          .filter(it => !it.isWarning)
          .filter(it => (it.cluster ?? cluster.name) === cluster.name)
          .map(it => it.message);
        const expiringTokens = await this.#lifetimes.of(cluster, settings);
        const { prometheus, chartSecretNamespaces } = settings;
        if (prometheus && 'problem' in prometheus) {
          configProblems.push(prometheus.problem);
        }
        return {
          name: cluster.name,
          title: cluster.title,
          readable: message === undefined,
          message,
          probe: settings.probe ? 'own-credential' : 'reading-credential',
          nodeStats: settings.kubeletStats,
          ...(prometheus && { volumeStats: true }),
          ...(prometheus &&
            'service' in prometheus && {
              prometheusService: {
                namespace: prometheus.service.namespace,
                name: prometheus.service.name,
              },
            }),
          ...(settings.create?.useAppSecrets && {
            appSecretNamespaces: [...settings.create.namespaces],
          }),
          ...(chartSecretNamespaces && { chartSecretNamespaces }),
          ...(expiringTokens.length > 0 && { expiringTokens }),
          ...(configProblems.length > 0 && { configProblems }),
          ...(faults.length > 0 && { faults }),
        };
      },
    );
    return Promise.all(listed);
  }

  /**
   * Throws `unreadable`, even for an unknown cluster: callers would take
   * `not-found` to mean that an object is gone.
   */
  async get(name: string): Promise<ClusterDetails> {
    const named = (await this.#clusters()).get(name);
    if (!named) {
      throw new GatewayError(
        'unreadable',
        'The Kubernetes plugin has no cluster with this name. Check kubernetes.clusterLocatorMethods.',
      );
    }
    const message = this.#whyNotReadable(named);
    if (message) throw new GatewayError('unreadable', message);
    return named[0];
  }

  settingsOf(name: string): ClusterSettings {
    if (!this.options.settings) return { ...NO_SETTINGS, isInvalid: true };
    const settings = this.options.settings.get(name) ?? NO_SETTINGS;
    // A configured probe token was used, so a 403 is a matter of RBAC.
    if (settings.probe) return settings;
    const probeProblem = describeConfigProblems(
      this.#problems,
      'statefulApps.clusters.probe',
      name,
    );
    return probeProblem ? { ...settings, probeProblem } : settings;
  }

  #clusters(): Promise<Clusters> {
    if (!this.#cached || this.#cached.until < Date.now()) {
      const clusters = this.#fetch();
      this.#cached = { until: Date.now() + TTL_MS, clusters };
      clusters.catch(() => {
        this.#cached = undefined;
      });
    }
    return this.#cached.clusters;
  }

  async #fetch(): Promise<Clusters> {
    const { auth, clusterSupplier } = this.options;
    const clusters = await clusterSupplier.getClusters({
      credentials: await auth.getOwnServiceCredentials(),
    });
    const named = new Map<string, ClusterDetails[]>();
    for (const cluster of clusters) {
      const known = named.get(cluster.name) ?? [];
      // The first entry wins, as in the Kubernetes plugin, because anyone who
      // can register entities can add another.
      if (known.some(other => isSameCluster(other, cluster))) continue;
      named.set(cluster.name, [...known, cluster]);
    }
    const settings = [...(this.options.settings ?? [])];
    const own = settings.flatMap(([, it]) => it.details ?? []);
    // A cluster with an invalid entry stays listed, so that its apps count as unknown, not as deleted.
    for (const [name, { isInvalid }] of settings) {
      if (isInvalid) named.set(name, [{ name, url: '', authMetadata: {} }]);
    }
    // The address beside a token wins, so a catalog entity cannot redirect the token.
    for (const cluster of own) named.set(cluster.name, [cluster]);
    this.#checkConfig(
      [...named.keys()],
      own.flatMap(it => findTwin(it, clusters)),
    );
    return named;
  }

  #whyNotReadable(named: readonly ClusterDetails[]): string | undefined {
    const { read, details, isInvalid } = this.settingsOf(named[0].name);
    if (isInvalid) return summarizeFault('cluster');
    if (
      details &&
      !(/^https?:\/\//i.test(details.url) && URL.canParse(details.url))
    ) {
      return "This cluster's url in statefulApps.clusters is invalid. Set a URL that begins with https://.";
    }
    if (details && !read) {
      return 'This cluster has a url in statefulApps.clusters, but no read.serviceAccountToken. If the token comes from an environment variable, set the variable.';
    }
    const { authStrategyMap } = this.options;
    return unwatchableReason(named, authStrategyMap, read !== undefined);
  }

  /** Runs again for each list of clusters, because the catalog can add clusters later. */
  #checkConfig(clusters?: string[], others: ConfigProblem[] = []): void {
    const { config, logger } = this.options;
    this.#problems = [
      ...findConfigProblems(config?.getOptional(), clusters),
      ...others,
    ];
    for (const { message } of this.#problems) {
      if (!this.#reported.has(message)) logger.warn(message);
      this.#reported.add(message);
    }
  }
}
