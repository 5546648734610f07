/** Where apps may be created in one cluster. */
export interface CreateClusterSettings {
  /** Names and patterns; test with `matchesNamespace`. */
  namespaces: string[];
  /** Whether those of the namespaces that do not exist are made along with an app. */
  createNamespaces: boolean;
  /** Whether the gateway may read the Secrets of Consul clusters created here. */
  useAppSecrets?: boolean;
}

/** `statefulApps.create`, without its tokens. */
export interface CreateSettings {
  /** Why nothing is created, and what to change; left out where something may be. */
  off?: string;
  /** By the name that plugin-kubernetes has for the cluster. */
  clusters: ReadonlyMap<string, CreateClusterSettings>;
  /** Image references and patterns. If absent, any image is allowed. */
  allowedImages?: string[];
}
