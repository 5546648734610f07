/** A rule of a Role, as in the API; `*` stands for everything. */
export interface PolicyRule {
  verbs: string[];
  apiGroups?: string[];
  // `pods`, `pods/log`, `*`, `*/scale`.
  resources?: string[];
  resourceNames?: string[];
  /** Paths that are not resources; `/healthz/*` covers what is below. */
  nonResourceURLs?: string[];
  /**
   * Restricts the rule to namespaces, like a Role. Default: all namespaces,
   * like a ClusterRole.
   */
  namespaces?: string[];
}
