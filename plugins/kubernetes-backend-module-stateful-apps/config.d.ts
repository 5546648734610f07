export interface Config {
  statefulApps?: {
    /** Settings of single clusters, by the name that plugin-kubernetes has for them. */
    clusters?: Array<{
      name: string;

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
       * The credential that members are asked with, through the API server's
       * pods/proxy, and that logs are read with. Default: the
       * credential that reads the cluster.
       */
      probe?: {
        /**
         * Token of a ServiceAccount that may get pods/proxy and pods/log.
         * @visibility secret
         */
        serviceAccountToken?: string;

        /** File with that token. It is read again when the token is rejected, and each minute. */
        serviceAccountTokenFile?: string;
      };

      /**
       * Consul servers that tell what is needed only to those who show a token,
       * or a certificate of a client. See docs/consul-access.md.
       */
      consul?: Array<{
        namespace: string;

        /** Their StatefulSet. */
        name: string;

        /**
         * Token with operator:read, agent:read and node:read; no other rights are of use.
         * @visibility secret
         */
        token?: string;

        /** File with that token. */
        tokenFile?: string;

        /**
         * Token by which they are repaired, with operator:write, key:read, node:write, and key:write on stateful-apps/repair.
         * @visibility secret
         */
        repairToken?: string;

        /** File with that token. */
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

        /** PEM of the authority that signs the servers' certificates; enough where they have no access control. Left out, those that Node.js trusts; `serverName` is required then. */
        ca?: string;

        /** File with it. */
        caFile?: string;

        /** For servers that insist on a certificate of the client (`verify_incoming`). */
        clientCertificate?: {
          /** PEM. */
          cert?: string;
          certFile?: string;

          /**
           * PEM.
           * @visibility secret
           */
          key?: string;
          keyFile?: string;
        };

        /** Name that the servers' certificates have. With `ca` it may be left out where it is `server.<datacenter>.<domain>`, as the manifest tells it. */
        serverName?: string;

        /** Port of the HTTPS API, where the manifest does not tell it. */
        port?: number;

        /** Whether the token may go to servers without TLS, to the pod's own loopback. Off unless said otherwise. */
        allowPlainHttp?: boolean;
      }>;

      usage?: {
        /**
         * Whether kubelets are asked for the disk use of volumes. Needs
         * get on nodes/proxy, which lets its holder run commands in every
         * pod: off unless said otherwise.
         */
        kubeletStats?: boolean;
      };
    }>;

    /** Creating and deleting apps. */
    create?: {
      /** Off unless said otherwise, and wherever permission.enabled is not true. */
      enabled?: boolean;

      /** Where apps may be created; nowhere else. */
      clusters?: Array<{
        /** The name that plugin-kubernetes has for the cluster. */
        name: string;

        /** Names, or patterns such as `team-*`. A pattern never matches a `kube-` namespace. */
        namespaces: string[] | string;

        /** Whether those of these namespaces that do not exist may be created. */
        createNamespaces?: boolean;

        /**
         * Lets the gateway read the ACL token and CA of Consul clusters created here from their
         * Secrets (`<name>-acl`, `<name>-tls`), for health checks and backups. Default: `false`.
         */
        useAppSecrets?: boolean;

        /**
         * Token of a ServiceAccount with the role of docs/rbac/create.yaml.
         * plugin-kubernetes' own credential never stands in for it.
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

    /** Carrying out repairs. */
    repair?: {
      /** Off unless said otherwise, and wherever permission.enabled is not true. */
      enabled?: boolean;

      /** Where apps may be repaired; nowhere else. */
      clusters?: Array<{
        /** The name that plugin-kubernetes has for the cluster. */
        name: string;

        /** Names, or patterns such as `team-*`. A pattern never matches a `kube-` namespace. */
        namespaces: string[] | string;

        /**
         * Token of a ServiceAccount with the role of docs/rbac/repair.yaml.
         * plugin-kubernetes' own credential never stands in for it.
         * @visibility secret
         */
        serviceAccountToken?: string;

        /** File with that token. It is read again when the token is rejected, and each minute. */
        serviceAccountTokenFile?: string;
      }>;
    };
  };
}
