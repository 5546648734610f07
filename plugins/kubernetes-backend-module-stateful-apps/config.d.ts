export interface Config {
  statefulApps?: {
    /**
     * Per-cluster settings. Without `url`, `name` is the cluster's name in the
     * Kubernetes plugin.
     */
    clusters?: Array<{
      name: string;

      /**
       * The API server of a cluster that only this plugin uses. Requires `read`.
       * Default: the Kubernetes plugin's address for this name.
       */
      url?: string;

      /** The CA of `url`, as base64. Default: the CAs that Node.js trusts. */
      caData?: string;

      /** Does not verify the certificate of `url`. Default: `false`. */
      skipTLSVerify?: boolean;

      /**
       * The credential that lists and watches this cluster. Required if the cluster uses per-user
       * authentication (`oidc`, `google`, `aks`). Default: the Kubernetes plugin's credential.
       */
      read?: {
        /**
         * Token of a ServiceAccount with the role in docs/rbac/read.yaml.
         * @visibility secret
         */
        serviceAccountToken?: string;

        /** File with that token. It is read again when the token is rejected, and each minute. */
        serviceAccountTokenFile?: string;
      };

      /**
       * The credential that probes members through `pods/proxy` and reads logs.
       * Default: the credential that reads the cluster.
       */
      probe?: {
        /**
         * Token of the ServiceAccount in docs/rbac/probe.yaml.
         *
         * @visibility secret
         */
        serviceAccountToken?: string;

        /** File with that token. It is read again when the token is rejected, and each minute. */
        serviceAccountTokenFile?: string;
      };

      /**
       * Names or patterns of the namespaces in which the gateway reads the bootstrap
       * token and the CA of Consul's Helm chart from their Secrets. Requires repairs
       * there, and port-forwarding. See docs/consul-access.md. Default: none.
       */
      chartSecretNamespaces?: string[] | string;

      /**
       * Consul clusters that require an ACL token, a client certificate or a
       * custom CA. See docs/consul-access.md.
       */
      consul?: Array<{
        namespace: string;

        /** Name of the StatefulSet. */
        name: string;

        /**
         * ACL token for probes. Requires only `operator:read`, `agent:read` and
         * `node:read`.
         *
         * @visibility secret
         */
        token?: string;

        /** File that contains `token`. It is read on every use. */
        tokenFile?: string;

        /**
         * ACL token for repairs. Requires `operator:write`, `key:read`,
         * `node:write`, and `key:write` on `stateful-apps/repair`.
         *
         * @visibility secret
         */
        repairToken?: string;

        /** File that contains `repairToken`. It is read on every use. */
        repairTokenFile?: string;

        /**
         * ACL token that saves and restores snapshots. Requires `acl = "write"`.
         * A rebuild, and a restore into a recreated cluster, require the
         * servers' configured `acl.tokens.initial_management` token.
         * @visibility secret
         */
        snapshotToken?: string;

        /** File that contains `snapshotToken`. It is read on every use. */
        snapshotTokenFile?: string;

        /**
         * The CA of the servers' certificates, as PEM or base64. Without ACLs,
         * no token is needed besides it. Default: the CAs that Node.js trusts,
         * which requires `serverName`.
         */
        ca?: string;

        /** File that contains `ca`. */
        caFile?: string;

        /** Client certificate for servers with `verify_incoming` (mTLS). */
        clientCertificate?: {
          /** The certificate, as PEM. */
          cert?: string;
          certFile?: string;

          /** The private key, as PEM. @visibility secret */
          key?: string;
          keyFile?: string;
        };

        /**
         * The name in the servers' certificates. Default, if `ca` is set:
         * `server.<datacenter>.<domain>`, read from the manifest.
         */
        serverName?: string;

        /** Port of the HTTPS API. Default: read from the manifest. */
        port?: number;

        /**
         * Allows sending the token to servers without TLS, through a
         * port-forward to the pod's loopback. Default: `false`.
         */
        allowPlainHttp?: boolean;
      }>;

      usage?: {
        /**
         * Reads volume usage from the kubelets. Requires `get` on
         * `nodes/proxy`, which also allows running commands in every pod.
         * Default: `false`.
         */
        kubeletStats?: boolean;

        /**
         * Reads volume usage from Prometheus. Set either `url` or `service`. If
         * `kubeletStats` is enabled too, it is used only while Prometheus fails.
         */
        prometheus?: {
          /** Base URL of the Prometheus API. Requires no RBAC permission. */
          url?: string;

          /**
           * Bearer token for `url`.
           *
           * @visibility secret
           */
          token?: string;

          /** File that contains `token`. It is read on every use. */
          tokenFile?: string;

          /** User name for basic authentication at `url`. Requires `password`. */
          username?: string | number;

          /**
           * Password of `username`.
           *
           * @visibility secret
           */
          password?: string;

          /** File that contains `password`. It is read on every use. */
          passwordFile?: string;

          /** The tenant in Mimir or Cortex, sent as `X-Scope-OrgID`. Default: none. */
          tenant?: string | number;

          /**
           * A Service that is queried through the API server with the probe
           * credential. Requires the role in docs/rbac/prometheus.yaml.
           */
          service?: {
            namespace: string;
            name: string;

            /** Number or name of the Service's port. Default: `9090`. */
            port?: number | string;

            /** `http` or `https`. Default: `http`. */
            scheme?: string;

            /** Route prefix of Prometheus, such as `/prometheus`. Default: none. */
            path?: string;
          };

          /**
           * Labels that select this cluster's series in a Prometheus that holds
           * several clusters, such as `{ cluster: prod }`. Default: none.
           */
          labels?: { [name: string]: string };
        };
      };
    }>;

    /** Creating and deleting apps. */
    create?: {
      /**
       * Enables creating and deleting apps. Requires
       * `permission.enabled: true`. Default: `false`.
       */
      enabled?: boolean;

      /** The only clusters and namespaces in which apps can be created. */
      clusters?: Array<{
        /** The cluster's name in the Kubernetes plugin. */
        name: string;

        /** Names, or patterns such as `team-*`. A pattern never matches a `kube-` namespace. */
        namespaces: string[] | string;

        /**
         * Creates a listed namespace if it does not exist. Default: `false`.
         */
        createNamespaces?: boolean;

        /**
         * Lets the gateway read the ACL token and CA of Consul clusters created here from their
         * Secrets (`<name>-acl`, `<name>-tls`), for health checks and backups. Default: `false`.
         */
        useAppSecrets?: boolean;

        /**
         * Token of the ServiceAccount in docs/rbac/create.yaml. The Kubernetes
         * plugin's credential is never used instead.
         *
         * @visibility secret
         */
        serviceAccountToken?: string;

        /** File with that token. It is read again when the token is rejected, and each minute. */
        serviceAccountTokenFile?: string;
      }>;
    };

    /** Scheduled and on-demand backups of Consul. */
    backups?: {
      /** Enables backups. Requires `permission.enabled: true`. Default: `false`. */
      enabled?: boolean;

      /** Clusters and namespaces whose Consul apps can be backed up. */
      clusters?: Array<{
        /** The cluster's name in the Kubernetes plugin. */
        name: string;

        /** Names, or patterns such as `team-*`. A pattern never matches a `kube-` namespace. */
        namespaces: string[] | string;

        /**
         * Token of the ServiceAccount in docs/rbac/backup.yaml.
         * @visibility secret
         */
        serviceAccountToken?: string;

        /** File with that token. It is read again when the token is rejected, and each minute. */
        serviceAccountTokenFile?: string;
      }>;
    };

    /** Running repairs. */
    repair?: {
      /**
       * Enables repairs. Requires `permission.enabled: true`. Default: `false`.
       */
      enabled?: boolean;

      /** The only clusters and namespaces in which apps can be repaired. */
      clusters?: Array<{
        /** The cluster's name in the Kubernetes plugin. */
        name: string;

        /** Names, or patterns such as `team-*`. A pattern never matches a `kube-` namespace. */
        namespaces: string[] | string;

        /**
         * Token of the ServiceAccount in docs/rbac/repair.yaml. The Kubernetes
         * plugin's credential is never used instead.
         *
         * @visibility secret
         */
        serviceAccountToken?: string;

        /** File with that token. It is read again when the token is rejected, and each minute. */
        serviceAccountTokenFile?: string;
      }>;
    };
  };
}
