import {
  ConsulOptions,
  EntityDescription,
  HtmlOptions,
  PersistenceOptions,
  PodOptions,
  PodSecurity,
  ResourceOptions,
} from '../model';

/** PVC options in which only `type` is required. */
export type ClaimInput = { type: 'claim' } & Partial<
  Extract<PersistenceOptions, { type: 'claim' }>
>;

/** What the inputs of all create actions have in common. */
export interface CreateInput extends PodOptions {
  cluster: string;
  namespace: string;
  name: string;
  /** `kind:namespace/name`. */
  entityRef?: string;
  entity?: EntityDescription;
  /** Owner of the app if the catalog does not have `entityRef` yet, as `kind:namespace/name`. */
  expectedOwner?: string;
  /** Default: `apply`. */
  mode?: 'apply' | 'render';
  /** Relative workspace folder for `render`. Default: the workspace root. */
  targetPath?: string;
  /** Whether `render` adds the configured defaults. Required if there are any. */
  useDefaults?: boolean;
  /** Whether `render` protects the PVCs from Argo CD's pruning. Required if the app has PVCs. */
  protectClaims?: boolean;
  /** What to do if the StatefulSet exists. Default: `update`. */
  ifExists?: 'update' | 'refuse';
  /** Names of Secrets in the namespace with credentials for the registry. */
  imagePullSecrets?: string[];
  resources?: ResourceOptions;
  /** Default: `default`, which starts nginx and the Consul preset `course` as root. */
  podSecurity?: PodSecurity | 'default';
}

/** Input of `stateful-apps:consul:create`. The preset supplies the defaults. */
export interface ConsulInput
  extends
    CreateInput,
    Partial<
      Pick<
        ConsulOptions,
        | 'preset'
        | 'servers'
        | 'image'
        | 'gossipEncryption'
        | 'tls'
        | 'acls'
        | 'readinessProbe'
        | 'podManagementPolicy'
        | 'publishNotReadyAddresses'
        | 'minQuorum'
        | 'datacenter'
        | 'extraConfig'
        | 'backupSchedule'
        | 'gossipSecret'
      >
    > {
  persistence?: Exclude<PersistenceOptions, { type: 'claim' }> | ClaimInput;
  antiAffinity?: {
    type?: ConsulOptions['antiAffinity']['type'];
    topologyKey?: string;
  };
  leave?: { enabled?: boolean; gracePeriodSeconds?: number };
}

/** Input of `stateful-apps:nginx:create`. */
export interface NginxInput extends CreateInput {
  replicas?: number;
  image?: string;
  html?:
    | Exclude<HtmlOptions, { source: 'git' }>
    | (Omit<Extract<HtmlOptions, { source: 'git' }>, 'image'> & {
        image?: string;
      });
  volume?: { type: 'emptyDir' } | ClaimInput;
  /** Whether `render` writes a clone script that supports Git LFS. Required with pages from Git. */
  gitLfs?: boolean;
  /** Consent to lose the pages on existing volumes. Default: `false`. */
  overwritePages?: boolean;
}
