import { HumanDuration } from '@backstage/types';

export interface Config {
  statefulApps?: {
    /** Settings of single clusters, by the name that plugin-kubernetes has for them. */
    clusters?: Array<{
      name: string;

      /**
       * Namespaces that are read one by one where the cluster's credential
       * may not list all of them at once. Exact names only.
       */
      namespaces?: string[] | string;
    }>;

    /** Creating and deleting apps. The gateway module has its tokens. */
    create?: {
      /** Off unless said otherwise, and wherever permission.enabled is not true. */
      enabled?: boolean;

      /**
       * Images that created apps may use. An entry is an exact image reference, or a pattern in
       * which `*` matches any text except `/`. A final `/*` matches any path, as in
       * `registry.example.com/*`. Default: any image.
       */
      allowedImages?: string[] | string;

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
      }>;
    };

    /** Carrying out repairs. The gateway module has its tokens. */
    repair?: {
      /** Off unless said otherwise, and wherever permission.enabled is not true. */
      enabled?: boolean;

      /**
       * Encrypts what a repair saves in the database before it changes anything:
       * at least 32 characters, as of `openssl rand -base64 32`.
       * @visibility secret
       */
      backupKey?: string;

      /** How much the copy of one server's data may take of the database, compressed; 1024 if left out. */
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

      /** Where apps may be repaired; nowhere else. */
      clusters?: Array<{
        /** The name that plugin-kubernetes has for the cluster. */
        name: string;

        /** Names, or patterns such as `team-*`. A pattern never matches a `kube-` namespace. */
        namespaces: string[] | string;
      }>;
    };

    /** Backups of Consul apps. The gateway module has their tokens. See docs/backup-restore.md. */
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
       * UTC (`0 3 * * *`, `@daily`), or `off`. Default: `off`.
       */
      schedule?: string | false | HumanDuration | { cron: string };

      /** Trial restores of each app's newest backup into a scratch pod. */
      rehearsal?: {
        /** In the format of `schedule`. Requires `unattended`. Default: `off`. */
        schedule?: string | false | HumanDuration | { cron: string };

        /** Allows scheduled rehearsals to use the repair credential without a user's approval. Default: `false`. */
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
      };
      /** Where backups are stored. Default: a local directory. */
      store?:
        | {
            type?: 'local';
            /** Must be persistent, and shared by all backend replicas. Default: `stateful-apps-backups` in the backend's working directory. */
            directory?: string;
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

    /** Telling the owners of apps that these have become worse, where Backstage has notifications. */
    notifications?: {
      /** On unless said otherwise. */
      enabled?: boolean;

      /**
       * How long an app has to need a person before somebody is told, for
       * example `5m` or `{ minutes: 1 }`, which is the default.
       */
      delay?: HumanDuration | string;
    };

    /** How linked entities give ownership of apps. */
    ownership?: {
      /**
       * How long a newly linked entity may be missing from the catalog and still give
       * ownership when it appears. `0s` disables the grace period. Default: `10m`.
       */
      gracePeriod?: HumanDuration | string;
    };

    /** What is remembered of the apps: replacements of their pods, and their timelines. */
    history?: {
      /**
       * How long it is remembered, for example `30d` or `{ days: 30 }`, which is
       * the default. Of each app at most the newest 200 replacements and 500
       * entries of the timeline are kept.
       */
      retention?: HumanDuration | string;
    };
  };
}
