import { ProbeError } from './probe';

/** A member's HTTP response to one of a provider's paths. @public */
export interface MemberHttpResponse {
  status: number;
  body: string;
}

/** The replica whose responses a provider parses. @public */
export interface MemberReplica {
  /** The pod's name. */
  pod: string;
  /** The number at the end of the pod's name. */
  ordinal: number;
}

/** Something that a member reports about itself or its cluster. @public */
export interface MemberProblem {
  /** `critical` makes the status "Action required". A `warning` is only shown. */
  severity: 'warning' | 'critical';
  /** What is wrong and what it causes, in full sentences. */
  message: string;
  /** What the operator must do, in full sentences. */
  fix?: string;
  /**
   * For a problem with a part of the data. It refuses no operation, whatever its severity.
   *
   * - `writes-fail`: that part takes no writes. The app is not healthy, and a
   *   `warning` requires action after a minute.
   * - `catching-up`: the member's copy is behind. The app is not healthy, and a
   *   restart waits.
   * - `unchecked`: its health is unknown, so the app reads "Pods ready". With the
   *   role `unknown`, the provider does not apply to this member at all.
   */
  effect?: 'writes-fail' | 'catching-up' | 'unchecked';
}

/** A part of an app's data, such as a stream, and its copies. @public */
export interface MemberData {
  /** What it is, such as `stream orders`. Every member must use the same name. */
  name: string;
  /** How many members store it. It takes writes while a majority of them is up. */
  copies: number;
  /** Whether a member loses its copy when it stops. */
  inMemory?: boolean;
}

/** One member of the cluster, as another member lists it. @public */
export interface ListedMember {
  id: string;
  /** Default: what the member's own report says, or else `true`. */
  voter?: boolean;
  /** Log entries that it is behind, if the reporting member knows that. */
  lag?: number;
  /** Whether the reporting member has a connection to it. */
  connected?: boolean;
}

/**
 * What one member's responses say. An absent field means unknown.
 *
 * @public
 */
export interface MemberReport {
  /** The member's ID, as `members` lists it: letters, digits and `._:[]-`. */
  id?: string;
  /**
   * `electing` is a member that has no role until it finds a leader, and implies
   * `hasLeader: false`. `unknown` counts as no response.
   */
  role: 'leader' | 'follower' | 'learner' | 'electing' | 'unknown';
  /** Whether the member knows a leader. It is healthy only if this is `true`. */
  hasLeader?: boolean;
  /** Whether its own health check passes. It is healthy only if this is `true`. */
  serving?: boolean;
  /** The index of the last log entry that it knows to be committed. */
  committed?: number;
  /** The index of the last log entry that it has applied. */
  applied?: number;
  /** The epoch of `committed` and `applied`. Set it only if they restart at 0 with each new leader. */
  epoch?: number;
  /** The members that it knows. */
  members?: ListedMember[];
  /** Whether `members` is exactly the current membership, including the member itself. */
  membersComplete?: boolean;
  /** Why this member must not be stopped now, in full sentences. It does not affect the status. */
  stopBlocker?: string;
  /** This member's data that has fewer copies on disk than there are members. Empty if there is none. */
  fewCopies?: MemberData[];
  /** Whether members without data cannot elect a leader unless every member votes. An emptied majority then resyncs from a survivor. */
  defersToData?: boolean;
  /** The absolute path of its data, in the endpoint's container. Empty if it writes none. It counts with any role. */
  dataDirectory?: string;
  problems: MemberProblem[];
}

/** The result of querying one member for a member health provider. */
export interface ProviderProbe {
  kind: 'provider';
  podUid: string;
  /** When the requests were sent, ISO 8601. */
  at: string;
  /** Absent if no request was answered, or if the provider failed. */
  report?: MemberReport;
  /** The commit index in the previous probe, for comparison with members that were queried before this probe. */
  earlier?: { at: string; committed: number };
  errors: ProbeError[];
}

/** The health of a replica's member, in an app that has a provider. @public */
export interface MemberHealthView extends Pick<
  MemberReport,
  'id' | 'role' | 'hasLeader' | 'serving' | 'stopBlocker'
> {
  /** The index of the last log entry that it has applied. */
  applied?: number;
  /** Log entries that it is behind the leader, approximately. */
  lag?: number;
  /** Set if `lag` exceeds the provider's limit. */
  isBehind?: boolean;
  /** Absent if there are none. */
  problems?: MemberProblem[];
  /** Why some of its fields are unknown. */
  error?: string;
  /** When it was last queried, in whole seconds. */
  probedAt?: string;
}
