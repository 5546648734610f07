import { AppRef } from './ref';
import { ClaimView } from './volumeView';

/** The PVCs and VolumeSnapshots that outlived a StatefulSet. @public */
export interface DeletedSetView {
  /** The name is inferred from the names and labels of the PVCs. */
  ref: AppRef;
  claims: ClaimView[];
  /** The newest 100, newest first. Absent if there are none. */
  snapshots?: Array<{
    name: string;
    claim: string;
    takenAt?: string;
    bytes?: number;
  }>;
  /** What deleting the PVCs destroys. Show it before the command. */
  warning: string;
  /** Deletes the PVCs or, if there are none, the listed snapshots. */
  command: string;
}

/** Response of `GET /leftover-claims`. @public */
export interface LeftoverClaimsView {
  items: DeletedSetView[];
  /** Why the list may be incomplete, one sentence each. */
  problems: string[];
}
