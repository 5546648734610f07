/** @public */
export type NoPersistence = { type: 'none' };

/** @public */
export type EmptyDirPersistence = { type: 'emptyDir' };

/** @public */
export type ClaimPersistence = {
  type: 'claim';
  /** Defaults to the cluster's default StorageClass. @remarks `maxLength: 253, format: dns-subdomain` */
  storageClass?: string;
  /** A Kubernetes quantity. @remarks `maxLength: 64, example: 1Gi` */
  size: string;
  accessMode: 'ReadWriteOnce' | 'ReadWriteOncePod' | 'ReadWriteMany';
};

/** Where each replica stores its data. @public */
export type PersistenceOptions =
  NoPersistence | EmptyDirPersistence | ClaimPersistence;

/** Kubernetes quantities. @public */
export type ResourceAmounts = {
  /** @remarks `maxLength: 64` */
  cpu?: string;
  /** @remarks `maxLength: 64` */
  memory?: string;
};

/** Requests and limits of one container. @public */
export interface ResourceOptions {
  requests?: ResourceAmounts;
  limits?: ResourceAmounts;
}

/**
 * Runs the pods under Pod Security `restricted`.
 *
 * - `restricted`: as the image's non-root user.
 * - `arbitrary-uid`: as the user that the platform assigns, as on OpenShift.
 *
 * @public
 */
export type PodSecurity = 'restricted' | 'arbitrary-uid';

/** The options of a Consul cluster, with all defaults applied. @public */
export interface ConsulOptions extends PodOptions {
  /** Default: `dc1`. */
  datacenter?: string;
  /** Further settings of Consul, from a fixed list of keys. */
  extraConfig?: Record<string, any>;
  kind: 'consul';
  preset: 'course' | 'recommended';
  /** @remarks `enum: [1, 3, 5, 7, 9]` */
  servers: number;
  /** @remarks `minLength: 1, maxLength: 512` */
  image: string;
  persistence: PersistenceOptions;
  antiAffinity: {
    type: 'required' | 'preferred' | 'off';
    /** @remarks `maxLength: 317` */
    topologyKey: string;
  };
  /**
   * Whether a terminating pod leaves the cluster first, and its termination
   * grace period.
   */
  leave: {
    enabled: boolean;
    /** @remarks `minimum: 1, maximum: 600` */
    gracePeriodSeconds: number;
  };
  gossipEncryption: boolean;
  tls: boolean;
  acls: boolean;
  resources: ResourceOptions;
  /**
   * Adds a readiness probe that queries the local server and does not depend on
   * a leader.
   */
  readinessProbe: boolean;
  podManagementPolicy: 'OrderedReady' | 'Parallel';
  publishNotReadyAddresses: boolean;
  /** Autopilot's `min_quorum`. `0` is Consul's default. @remarks `maximum: 9` */
  minQuorum: number;
  /**
   * Value of the StatefulSet's annotation `stateful-apps.io/backup-schedule`. Default: no annotation.
   * @remarks `maxLength: 200`
   */
  backupSchedule?: string;
  /** Names of Secrets in the namespace with credentials for the registry. @remarks `maxItems: 16` */
  imagePullSecrets?: string[];
  /** The Secret with the gossip key, after a rotation. Default: the Secret in use, or `<name>-gossip`. */
  gossipSecret?: string;
  /** Default: `restricted` with the preset `recommended`; with `course`, the image starts as root. */
  podSecurity?: PodSecurity;
}

/** Pages by ordinal. A key is in decimal, as in `{ "0": "<h1>..." }`. @public */
export type InlinePages = Record<string, string>;

/** The content that each replica of a web app serves. @public */
export type HtmlOptions =
  | { source: 'generated' }
  | { source: 'inline'; pages: InlinePages }
  | {
      /** A repository that an init container clones. Each replica gets the folder of its ordinal, or everything if there are no such folders. */
      source: 'git';
      /** @remarks `maxLength: 512` */
      repository: string;
      /** @remarks `maxLength: 255` */
      ref?: string;
      /** @remarks `minLength: 1, maxLength: 512` */
      image: string;
    };

/** The options of an nginx web app, with all defaults applied. @public */
export interface NginxOptions extends PodOptions {
  kind: 'nginx';
  /** @remarks `minimum: 1, maximum: 50` */
  replicas: number;
  /** @remarks `minLength: 1, maxLength: 512` */
  image: string;
  html: HtmlOptions;
  volume: EmptyDirPersistence | ClaimPersistence;
  resources: ResourceOptions;
  /** Names of Secrets in the namespace with credentials for the registry. @remarks `maxItems: 16` */
  imagePullSecrets?: string[];
  /** Default: the image starts as root. */
  podSecurity?: PodSecurity;
}

/** @public */
export type AppOptions = ConsulOptions | NginxOptions;

/** The labels, annotations and placement that a company gives its apps. @public */
export interface PodOptions {
  /** For all objects, pods and PVCs. Selectors are unchanged. */
  labels?: Record<string, string>;
  podAnnotations?: Record<string, string>;
  nodeSelector?: Record<string, string>;
  /** @remarks `items: { additionalProperties: true }` */
  tolerations?: Array<{
    key?: string;
    operator?: 'Equal' | 'Exists';
    value?: string;
    effect?: 'NoSchedule' | 'PreferNoSchedule' | 'NoExecute';
    /** @remarks `type: integer` */
    tolerationSeconds?: number;
  }>;
  priorityClassName?: string;
}
