import { RecordedLoss } from './raftRecord';
import { AppRef } from './ref';

/** A Consul server that a replica of the app ran. */
export interface LineageServer {
  nodeId: string;
  ordinal: number;
  /** The PVC with its data. Absent if the data is not on a PVC. */
  claim?: { name: string; uid: string };
}

/**
 * The origin of the Consul cluster that an app's servers belong to. It is
 * stored by the app's name, so it outlives the StatefulSet, as the PVCs do.
 * Plain data, so it can be stored as JSON.
 */
export interface Lineage {
  /**
   * Node IDs in the first Raft configuration that was observed. Apps that
   * belong to one cluster come to share an ID here.
   */
  founders: readonly string[];
  /** Node IDs in the last Raft configuration that had a leader. */
  members: readonly string[];
  /** The app's own current and recent members, newest last. */
  servers: readonly LineageServer[];
  /** Set from a merge with another app's cluster until an operator accepts it. */
  merge?: RecordedLoss & {
    with: AppRef;
    /** Node ID of a server of that app. */
    nodeId: string;
  };
}
