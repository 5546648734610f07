import { HumanDuration } from '@backstage/types';

export interface Config {
  statefulApps?: {
    /** Defaults for the annotations of the apps that run an image. An annotation outranks them. Default: none. */
    images?: Array<{
      /** The app's own image, such as `qdrant/qdrant`. `*` matches any text, and the registry and the tag are optional. */
      image: string;
      /** The default of `stateful-apps.io/replication`. */
      replication?: string | string[];
      /** The default of `stateful-apps.io/data-volumes`. */
      dataVolumes?: string | string[];
      /** The default of `stateful-apps.io/snapshots`. */
      snapshots?: string;
    }>;

    /** Settings per cluster. `name` is the cluster's name in the Kubernetes plugin. */
    clusters?: Array<{
      name: string;

      /** Namespaces to watch one by one if the cluster's credential cannot list all namespaces. Exact names only. Default: none. */
      namespaces?: string[] | string;
    }>;

    /** Limits what the backend watches, shows, repairs and backs up. */
    watch?: {
      /** The only clusters to watch. Default: all clusters of the Kubernetes plugin. */
      clusters?: Array<{
        /** The cluster's name in the Kubernetes plugin. */
        name: string;

        /** The only namespaces to watch, one by one. Exact names only. Default: all namespaces. */
        namespaces?: string[] | string;
      }>;
    };

    /** Creating and deleting apps. The tokens are part of the gateway module's config. */
    create?: {
      /** Enables creating and deleting apps. Requires `permission.enabled: true`. Default: `false`. */
      enabled?: boolean;

      /**
       * Images that created apps may use. An entry is an exact image reference, or a pattern in
       * which `*` matches any text except `/`. A final `/*` matches any path, as in
       * `registry.example.com/*`. Default: any image.
       */
      allowedImages?: string[] | string;

      /**
       * The settings of new apps whose request leaves them open: `labels`, `podAnnotations`,
       * `nodeSelector`, `tolerations`, `priorityClassName`, `resources`, `datacenter` and
       * `extraConfig`. Those under `consul` or `nginx` apply to that kind only. Existing apps keep theirs.
       */
      defaults?: { [setting: string]: unknown };

      /** What a request may write to a cluster. In an entry, `*` matches any text. Default: nothing. */
      allowedSettings?: {
        /** The keys of labels. */
        labels?: string[] | string;
        /** The keys of pod annotations. */
        podAnnotations?: string[] | string;
        /** The keys of node labels. */
        nodeSelector?: string[] | string;
        /** The keys of taints. */
        tolerations?: string[] | string;
        /** The names of PriorityClasses. */
        priorityClassName?: string[] | string;
      };

      /** The images of new apps whose request names none. Existing apps keep theirs. */
      defaultImages?: {
        /** Default: `hashicorp/consul:1.22.5`. */
        consul?: string;
        /** Default: `nginx:stable`. */
        nginx?: string;
        /** Clones the pages of nginx. Default: `alpine/git:latest`. */
        git?: string;
      };

      /** The only clusters and namespaces in which apps can be created. */
      clusters?: Array<{
        /** The cluster's name in the Kubernetes plugin. */
        name: string;

        /** Names, or patterns such as `team-*`. A pattern never matches a `kube-` namespace. */
        namespaces: string[] | string;

        /** Creates listed namespaces that do not exist yet. Default: `false`. */
        createNamespaces?: boolean;

        /**
         * Lets the gateway read the ACL token and CA of Consul clusters created here from their
         * Secrets (`<name>-acl`, `<name>-tls`), for health checks and backups. Default: `false`.
         */
        useAppSecrets?: boolean;
      }>;
    };

    /** Running repairs. The tokens are part of the gateway module's config. */
    repair?: {
      /** Enables repairs. Requires `permission.enabled: true`. Default: `false`. */
      enabled?: boolean;

      /**
       * Encrypts the backups that a repair stores in the database before it
       * changes anything. At least 32 characters; generate it with
       * `openssl rand -base64 32`.
       *
       * @visibility secret
       */
      backupKey?: string;

      /** Limits the compressed backup of one server's data, in MiB. Default: `1024`. */
      maxBackupMiB?: number;

      /**
       * Earlier values of `backupKey`. They only decrypt, so existing repair
       * backups stay readable after a key change. Default: none.
       * @deepVisibility secret
       */
      previousBackupKeys?: string[];

      /** Limits the size of all repair backups together, in MiB. Default: 10 times `maxBackupMiB`. */
      maxTotalBackupMiB?: number;

      /**
       * IDs of repairs that ended as `needs-person` and whose backups may expire.
       * The backups of other such repairs are kept indefinitely. Default: none.
       */
      resolvedRepairs?: string[];

      /** Checks unattended, with dry runs, whether each app's recovery would work. With `false`, only users start that check. Default: `true`. */
      recoveryChecks?: boolean;

      /** The only clusters and namespaces in which apps can be repaired. */
      clusters?: Array<{
        /** The cluster's name in the Kubernetes plugin. */
        name: string;

        /** Names, or patterns such as `team-*`. A pattern never matches a `kube-` namespace. */
        namespaces: string[] | string;
      }>;
    };

    /** Backups of Consul apps. The tokens are part of the gateway module's config. See docs/backup-restore.md. */
    backups?: {
      /** Enables backups. Requires `permission.enabled: true`. Default: `false`. */
      enabled?: boolean;

      /** Clusters and namespaces whose Consul apps can be backed up. */
      clusters?: Array<{
        /** The cluster's name in the Kubernetes plugin. */
        name: string;

        /** Names, or patterns such as `team-*`. A pattern never matches a `kube-` namespace. */
        namespaces: string[] | string;
      }>;

      /**
       * Schedule of apps without the annotation `stateful-apps.io/backup-schedule`:
       * an interval of at least 1 minute (`6h`, `30 min`), a cron expression in
       * UTC (`0 3 * * *`, `@daily`), or `off`. Backstage's
       * `{ frequency: { hours: 6 } }` also works. Default: `6h`.
       */
      schedule?:
        | string
        | false
        | HumanDuration
        | { cron: string }
        | {
            frequency:
              string | HumanDuration | { cron: string } | { trigger: 'manual' };
          };

      /** Consul's exceptions from `statefulApps.restoreTests`. */
      rehearsal?: {
        /** When each Consul's newest backup is tested, in the format of `schedule`. Requires `unattended`. Default: as `statefulApps.restoreTests` says. */
        schedule?:
          | string
          | false
          | HumanDuration
          | { cron: string }
          | {
              frequency:
                | string
                | HumanDuration
                | { cron: string }
                | { trigger: 'manual' };
            };

        /** Allows unattended tests of a Consul with ACLs or client certificates, whose scratch pod has neither. Default: `false`. */
        unattended?: boolean;
      };

      /**
       * age identities (`AGE-SECRET-KEY-1…`), as `age-keygen` writes them. The first encrypts new backups, and all decrypt. Required if backups are enabled.
       * @deepVisibility secret
       */
      keys?: string[];
      /** Largest snapshot that is saved or uploaded, in MiB. Default: `4096`. */
      maxSnapshotMiB?: number;
      /** Which backups of each app are kept. */
      retention?: {
        /** Keeps this many of the newest backups. At least 1. Default: `24`. */
        last?: number;
        /** Keeps the newest backup of each of this many days (UTC). Default: `7`. */
        daily?: number;
        /** Keeps the newest backup of each of this many weeks. Default: `4`. */
        weekly?: number;
        /** Keeps safety backups for this many days. At least 1. Default: `7`. */
        safetyDays?: number;
        /** After a lost database: backups stored before this timestamp, such as `2026-03-01T12:00:00Z`, count as this installation's own, and expire. Default: none. */
        adoptBefore?: string;
      };
      /** Where backups are stored. Required, unless a module calls `setStore`. */
      store?:
        | {
            type?: 'local';
            /** An absolute path. It must be persistent, and shared by all backend replicas. */
            directory?: string;
            /** Where the store is, also a module's: on a `node` of the apps' cluster, elsewhere in its `storage`, or `remote` from it. Default: unknown, so Consul is not Protected. */
            copyLocation?: string;
          }
        | {
            type: 'awsS3';
            /** The bucket, which must exist. */
            bucketName: string;
            /** Prefix of all object keys. Default: none. */
            bucketRootPath?: string;
            /** Default: the AWS SDK's region, such as `AWS_REGION`; `us-east-1` if `endpoint` is set. */
            region?: string;
            /** URL of an S3-compatible service. Default: AWS. */
            endpoint?: string;
            /** Where the bucket is: `node`, `storage` or `remote`. Default: `remote` for AWS and public host names, otherwise unknown. */
            copyLocation?: string;
            /** Puts the bucket name in the path instead of the host name. Default: `false`. */
            s3ForcePathStyle?: boolean;
            /** Server-side encryption, in addition to age. Default: the bucket's setting. */
            sse?: 'aws:kms' | 'AES256';
            /** Attempts per request. Default: `3`. */
            maxAttempts?: number;
            /** Uses the credentials of this account in Backstage's `aws` config. Default: the main account. */
            accountId?: string;
            /** Static credentials, instead of Backstage's `aws` config. */
            credentials?: {
              /** @visibility secret */
              accessKeyId: string;
              /** @visibility secret */
              secretAccessKey: string;
            };
          };
    };

    /** Scheduled VolumeSnapshots of the apps that are not Consul. */
    snapshots?: {
      /** Allows unattended snapshots in the namespaces of `repair.clusters`, with its credential. Default: `false`. */
      enabled?: boolean;
      /** For apps without the annotation `stateful-apps.io/backup-schedule`: an interval such as `6h`, a cron expression in UTC, or `off`. Default: `off`. */
      schedule?: string;
      /** The image for copies of etcd, and of apps whose image is not well known. It must have `sleep`. Default: the app's image. */
      copyImage?: string;
      /** Which scheduled sets of each app are kept. */
      retention?: {
        /** Keeps this many of the newest sets. At least 1. Default: `2`. */
        last?: number;
        /** Keeps the newest set of each of this many days (UTC). Default: `7`. */
        daily?: number;
        /** Keeps the newest set of each of this many weeks. Default: `0`. */
        weekly?: number;
      };
    };

    /** Restores each scheduled app's newest copy into a scratch pod, and reads it. */
    restoreTests?: {
      /** Allows tests without a user's approval in the namespaces of `repair.clusters`, with its credential. Default: `false`. */
      unattended?: boolean;
      /** For apps without the annotation `stateful-apps.io/restore-test-schedule`: an interval, a cron expression in UTC, or `off`. Default: `7d`. */
      schedule?: string;
      /** Unattended tests skip a replica whose volumes are larger. Default: `200`. */
      maxGiB?: number;
      /** The PriorityClass of the scratch pods. It should have `preemptionPolicy: Never`. Default: none. */
      priorityClassName?: string;
    };

    /** What the state Protected promises. */
    protection?: {
      /** The losses that an app's copies must survive, of `pvc`, `node`, `namespace` and `cluster`. Default: `[pvc, node]`. */
      mustSurvive?: string[] | string;
    };

    /** Reads what Velero has saved, if the read ServiceAccount is permitted to. */
    velero?: {
      /** The namespaces in which Velero runs. List none that tenants can write to, because they could forge backups. Default: `[velero]`. */
      namespaces?: string[] | string;
    };

    /**
     * The earlier `backend.baseUrl` of a Backstage that has moved here. A database
     * from another address prunes no backup or snapshot until this names it. Default: none.
     */
    adoptDatabaseOf?: string;

    /** Notifies owners when their app gets worse. Requires Backstage's notifications plugin. */
    notifications?: {
      /** Enables notifications. Default: `true`. */
      enabled?: boolean;

      /**
       * How long an app must require action before its owners are notified,
       * such as `5m` or `{ minutes: 5 }`. Default: `1m`.
       */
      delay?: HumanDuration | string;
    };

    /**
     * Narrows what the permission policy allows: owners operate their apps, and
     * administrators do everything. Viewing is not affected.
     * The value `policy` leaves every decision to the policy.
     * Default: no administrators if the policy allows unknown permissions, otherwise `policy`.
     */
    access?:
      | 'policy'
      | {
          /** Groups or users that may do everything, including downloads. Default: none. */
          adminGroups?: string[] | string;

          /** Who else may create apps, and where. Default: only administrators. */
          create?: Array<{
            /** Groups or users, or `*` for every user. */
            groups: string[] | string;

            /** Names, or patterns such as `team-*`. */
            namespaces: string[] | string;

            /** Cluster names. Default: all clusters. */
            clusters?: string[] | string;
          }>;

          /**
           * Where service tokens may back up, snapshot, rehearse and restart. Default: nowhere.
           * A token that a rule names also reads logs only there.
           */
          services?: Array<{
            /** The subjects of tokens in `backend.auth.externalAccess`. */
            subjects: string[] | string;

            /** Names, or patterns such as `team-*`. */
            namespaces: string[] | string;

            /** Cluster names. Default: all clusters. */
            clusters?: string[] | string;
          }>;
        };

    /**
     * Labels for new apps, and for the pods, PVCs and VolumeSnapshots that operations
     * create. An app's own value wins. Default: none.
     */
    defaultLabels?: { [key: string]: string };

    /** Annotations for the same objects as `defaultLabels`. Default: none. */
    defaultAnnotations?: { [key: string]: string };

    /**
     * Names of ValidatingAdmissionPolicies and webhooks that concern only who
     * sends a request. If one rejects the dry run of a write that Kubernetes'
     * controllers would send, that write is listed as not checked. Do not name
     * a webhook that serves several rules. Default: none.
     */
    senderOnlyPolicies?: string[];

    /** Who owns an app. An owner or entity that the StatefulSet names always wins. */
    ownership?: {
      /**
       * Gives an app to the owners of the entities whose `backstage.io/kubernetes-id`
       * annotation equals the StatefulSet's label, if they agree. Default: `false`.
       */
      fromKubernetesId?: boolean;

      /**
       * Lets members of a group's child groups act as owners, and use its rules in
       * `access.create`. It does not widen `access.adminGroups`. Default: `false`.
       */
      includeChildGroups?: boolean;

      /**
       * Owner groups by namespace, pattern or `<cluster>/<namespace>`. Takes precedence
       * over `fromKubernetesId`. Default: none.
       */
      namespaces?: { [namespace: string]: string[] | string };

      /**
       * How long a newly linked entity may be missing from the catalog and still give
       * ownership when it appears. `0s` disables the grace period. Default: `10m`.
       */
      gracePeriod?: HumanDuration | string;
    };

    /** The stored history of apps: pod replacements and timelines. */
    history?: {
      /**
       * How long history is kept, such as `30d` or `{ days: 30 }`. Each app
       * keeps at most its newest 200 replacements and 500 timeline entries.
       * With less than one day, nothing expires. Default: `30d`.
       */
      retention?: HumanDuration | string;
    };
  };
}
