/** What the documentation of a well-known image states about the app. */
export interface ImageTraits {
  /** The app's name, such as `PostgreSQL`. */
  name: string;
  container: string;
  /** Empty if the app keeps no data in the pod. Absent if unknown. */
  dataDirectories?: string[];
  /** Set if the container has no unread configuration that could move them. */
  isCertain?: true;
  /** Set if the image declares its data directory as a `VOLUME`, which hides a mount above it. */
  hidesParentMount?: true;
  /** The image's `VOLUME` paths. containerd covers each with a temporary directory unless exactly that path is mounted. */
  volumes?: string[];
  /** Set if a replica can have data that no other has, even in a quorum. */
  hasShards?: true;
  /** Set if its arguments disable every way of saving its data. */
  savesNothing?: true;
  /** Set if an unread config file decides whether it saves its data. */
  maySaveNothing?: true;
  /**
   * - `quorum`: a majority of the replicas must run.
   * - `primary`: one server takes the writes.
   * - `follower`: a new replica copies the data of a primary.
   * - `independent`: no replica needs another.
   */
  replication?: 'quorum' | 'primary' | 'follower' | 'independent';
  /** Set if the primary that a follower copies is one of the same replicas. */
  hasOwnPrimary?: true;
  /** What an operator must know before a restart, in full sentences. */
  restartNote?: string;
}

/** What a pod template shows about any app. Of env values and arguments, it keeps only host names. */
export interface WorkloadTraits {
  /** Whether a probe or readiness gate keeps a pod unready until its app has started. */
  hasReadinessCheck: boolean;
  /** Absent unless the image is well known. */
  image?: ImageTraits;
  /** How many of its own replicas the template names. Absent if fewer than two. */
  peers?: number;
  /** The pods per StatefulSet in a peer list that spans several. */
  peerSets?: Array<{ name: string; pods: number }>;
  /** How the replicas relate, as `stateful-apps.io/replication` states. */
  replication?: 'quorum' | 'primary' | 'shards' | 'independent';
  /** Set if that annotation has `shards` beside another value. */
  hasShards?: true;
  /** The settings that come from `statefulApps.images` instead of an annotation. */
  configured?: Array<'replication' | 'dataVolumes'>;
  /** For an app in a Helm release: its image without the tag, and the first label of each host that its env values name. */
  links?: {
    image: string;
    hosts: string[];
    primaries: string[];
    /** Set if it copies a primary that it names. A worker or a shard names its master too. */
    isCopy?: true;
  };
  /** The volumes that `stateful-apps.io/data-volumes` names. Empty for `none`. */
  dataVolumes?: string[];
  /** The volumes that `stateful-apps.io/cache-volumes` names. */
  cacheVolumes?: string[];
  /** The volumes that no container uses. Absent if there are none. */
  unmounted?: string[];
}

/** Other writers of a StatefulSet's spec, from its `managedFields`. */
export interface FieldManagers {
  /** The manager that sets the pod template with server-side apply. */
  template?: string;
  /** The manager that sets the replica count with server-side apply. */
  replicas?: string;
  /** Set if a HorizontalPodAutoscaler made the last change to the replica count. */
  isAutoscaled?: true;
  /**
   * Who has set the update strategy: `plugin` if an operation has left its fields
   * to this plugin alone, and `source` if another writer has chosen `OnDelete`.
   */
  strategy?: 'plugin' | 'source';
  /**
   * Set if Argo CD has written the StatefulSet: `synced-after-pause` if it did so
   * after a user confirmed a pause.
   */
  argoCd?: 'synced' | 'synced-after-pause';
}

/** A HorizontalPodAutoscaler that targets a StatefulSet. @public */
export interface AutoscalerFacts {
  name: string;
  minReplicas: number;
  maxReplicas: number;
}

/** One entry of `statefulApps.images`: defaults for the annotations of the apps that run an image. @public */
export interface ImageDefaults {
  image: string;
  replication?: string;
  dataVolumes?: string;
  snapshots?: string;
}
