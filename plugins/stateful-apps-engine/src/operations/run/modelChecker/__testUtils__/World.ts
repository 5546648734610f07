import { RaftRecord, RepairRun } from '../../../../common';

/** The state of a host. A partitioned (`cut`) host keeps running. */
export type Machine = 'up' | 'cut' | 'off';

/** A current or former Raft server. */
export interface Server {
  /** Its node ID: one unique letter. */
  id: string;
  ordinal: number;
  /** The UID of its pod; `''` for a server outside the StatefulSet. */
  podUid: string;
  machine: number;
  /** Its entries, each a term digit followed by a unique letter. */
  log: string;
  /** The length of the log's prefix that was compacted into a snapshot. */
  base: number;
  term: number;
  /** The voter IDs in its configuration. Empty if it has not joined. */
  voters: string;
  /**
   * The voter IDs in a `peers.json` that it reads at its next start. Empty
   * without that file.
   */
  staged: string;
  leads: boolean;
  runs: boolean;
  /** It runs, but responds to nothing. */
  hangs: boolean;
  /** It responds to other servers, but not to the backend. */
  isSlow: boolean;
  /** Its `raft/peers.info` is missing: it deletes a `peers.json` unread. */
  lacksInfo: boolean;
  /** With ACLs: it has had no leader since it started, and so rejects every token. */
  lacksTokens: boolean;
}

/** The current pod of a replica. */
export interface Pod {
  uid: string;
  /** Counts the starts of its container. */
  container: number;
  machine: number;
  /** The generation of its PVC, which increases when the PVC is recreated. */
  claim: number;
  /** Its PVC was deleted, and is removed with the pod. */
  isClaimEnding: boolean;
  /** It cannot be scheduled. */
  isPending: boolean;
  /** It was deleted, and is removed once its kubelet sees that. */
  isEnding: boolean;
  /** It was removed by a scale-down, and its PVC was retained. */
  isScaledAway: boolean;
}

/** The replacement of a pod. */
export interface Replacement {
  ordinal: number;
  from: { uid: string; server: string; machine: number; claim: number };
  to: string;
  /** Whether enough time has passed for its kubelet to see the deletion. */
  isLongAgo: boolean;
}

/** A move that an executor has decided on but not yet executed. */
export interface Decision {
  step: number;
  /** Fencing number of the executor's lock. */
  fence: number;
  /** The step was started before. */
  isRepeated: boolean;
}

/** A repair, with the copies that it saved outside the cluster. */
export interface Repair {
  run: RepairRun;
  /** Whether the approver accepted the whole loss. */
  isAccepted: boolean;
  fence: number;
  /** The decision of the executor that holds the lock. */
  decision: Decision | undefined;
  /** The decision of a paused executor that lost the lock and may wake up. */
  sleeper: Decision | undefined;
  /** Logs that were saved, by the server's id. */
  saved: Readonly<Record<string, string>>;
  snapshot: string;
  hasRescue: boolean;
  /**
   * Whether something became unavailable since the approval. Once it returns,
   * the repair must succeed or change nothing.
   */
  missing: 'nothing' | 'now' | 'before';
  /**
   * A fault occurred since the approval. Further faults would only repeat what
   * other start states cover.
   */
  hadFault: boolean;
  /** The fault was not an executor's, so the repair need not succeed. */
  isDisturbed: boolean;
  /**
   * The best survivor's log at approval. Entries that it lacks are the accepted
   * loss.
   */
  best: string;
  /** Whether the point of no return has changed anything. */
  isBeyond: boolean;
  /** Entries that were acknowledged since then. */
  since: string;
}

/**
 * One state of the model: the true cluster, and what the backend has observed.
 *
 * It is plain data without timestamps. Events are either recent or long ago, so
 * equivalent situations are one state. No field may be added or removed later,
 * because states are compared by their values.
 */
export interface World {
  /** Where the data directory is stored. */
  storage: 'container' | 'emptyDir' | 'claim';
  /** Each first PVC is on the disk of its pod's first host. */
  isLocal: boolean;
  hasAcls: boolean;
  machines: Machine[];
  /** By ordinal. */
  pods: Pod[];
  servers: Server[];
  replacements: readonly Replacement[];
  /** The letters of all entries that were acknowledged to a client. */
  acknowledged: string;
  /** The acknowledged entries that the backend has observed. */
  told: string;
  /** A counter for unique names. */
  made: number;
  /** For how long the backend has observed the quorum loss. */
  lossSeen: 'no' | 'now' | 'long';
  record?: RaftRecord;
  /** Kubernetes still reports a partitioned node as ready. */
  isUnnoticed: boolean;
  /** Host-off confirmations, each as `node@outage`. */
  saidOff: readonly string[];
  /** The controller is replacing pods. */
  rollsOut: boolean;
  /** Client traffic through the Service is blocked. */
  holdsClients: boolean;
  repair?: Repair;
  /** Enables further losses while a repair runs. */
  losesMore: boolean;
  /** The events so far, for the violation report. Not part of the state. */
  trace: string[];
}
