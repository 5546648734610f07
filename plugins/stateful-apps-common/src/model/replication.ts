/** The parsed fields of the annotation `status`, which Patroni keeps on its pod. Empty if it is malformed. */
export interface PatroniFacts {
  role?: 'primary' | 'replica';
  state?: 'running' | 'cloning' | 'starting' | 'stopped';
  timeline?: number;
  /** The WAL position in bytes. */
  position?: number;
  /** Absent before Patroni 3.0.4, which does not report it. */
  isStreaming?: boolean;
  isPaused?: true;
  /** Set if a tag keeps it from being promoted. */
  isNeverPromoted?: true;
}

/** What one assessment of Patroni passes to the next. Times are milliseconds since the epoch. */
export interface ReplicationClock {
  /** The recent positions of the primary on its current timeline, oldest first. */
  positions: Array<{ at: number; timeline?: number; position: number }>;
  noPrimarySince?: number;
  /** By pod UID. `since`: when it stopped being current, or last changed its state. */
  members: Record<
    string,
    {
      position?: number;
      state?: PatroniFacts['state'];
      isStreaming?: boolean;
      movedAt?: number;
      since?: number;
    }
  >;
}

/** The role that an app has given a replica at run time. @public */
export interface RoleView {
  /** `primary`, `replica`, or labels such as `db-active=true`. */
  name: string;
  isPrimary?: true;
  /** Only for Patroni, like `lagBytes`. @remarks `type: integer` */
  timeline?: number;
  /** Pods report at different moments, so it can include ten seconds of writes. @remarks `type: integer` */
  lagBytes?: number;
}

/** A StatefulSet that shares a client Service, a PodDisruptionBudget, a peer list or its data with an app. */
export interface SiblingFacts {
  name: string;
  replicas: number;
  /** Its ready pods. */
  ready: Array<{
    labels: Readonly<Record<string, string>>;
    nodeName?: string;
    /** Whether its next pod can run on another node. Absent if unknown. */
    canMove?: boolean;
  }>;
  /** What shows that both form one quorum, if anything does. */
  quorumBy?: 'peers' | 'image';
  /** Set if its pods belong to the same Patroni cluster. */
  sharesPrimary?: true;
  /** Set if it is the app's primary, or copies the app. */
  role?: 'primary' | 'replica';
  /** Set if the replica of the two is known to have all data. */
  isCopy?: true;
  /** Set if it has no PVC, or even no data. */
  lacks?: 'claim' | 'data';
}

/** @public */
export interface SiblingView {
  name: string;
  /** @remarks `type: integer` */
  readyPods: number;
  /** Set if the caller may read that app. */
  isReadable?: true;
}

/** Where a fact about an app comes from. `app` stands for what its members or pod labels report. @public */
export type DescriptionSource =
  'app' | 'annotation' | 'config' | 'image' | 'template';

/** How an app's replicas relate. An absent fact is unknown. @public */
export interface AppDescription {
  /** The replicas, with those of siblings that share its votes or its data. */
  members: number;
  /** @remarks `additionalProperties: true` */
  votes?: { value: boolean; source: DescriptionSource };
  /**
   * What each replica has. With `own`, no replica has another's data.
   * @remarks `additionalProperties: true`
   */
  data?: { value: 'all' | 'part' | 'own' | 'none'; source: DescriptionSource };
  /** The volumes that hold the data. @remarks `additionalProperties: true` */
  volumes?: { value: string[]; source: DescriptionSource };
}
