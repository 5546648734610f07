import { EntityDescription, PodSecurity, ResourceOptions } from '../../model';

/** What the inputs of all create actions have in common. @public */
export interface CreateInput {
  cluster: string;
  namespace: string;
  name: string;
  /** `kind:namespace/name`. */
  entityRef?: string;
  entity?: EntityDescription;
  /** Owner of the app if the catalog does not have `entityRef` yet, as `kind:namespace/name`. */
  expectedOwner?: string;
  /** Left out: `apply`. */
  mode?: 'apply' | 'render';
  /** Folder of the workspace for `render`, relative; left out: the workspace itself. */
  targetPath?: string;
  resources?: ResourceOptions;
  /** Default: `default`, which starts nginx and the Consul preset `course` as root. */
  podSecurity?: PodSecurity | 'default';
}
