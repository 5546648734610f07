import { ConfigTree } from './ConfigTree';

/** The arguments of `consul agent`, grouped by how they are merged. */
export interface AgentFlags {
  /** List settings, to which each flag appends a value. */
  lists: ConfigTree;
  /** Paths of `-config-file` and `-config-dir`, in their order. */
  configPaths: readonly string[];
  values: ConfigTree;
  hcl: readonly string[];
  dev: boolean;
}
