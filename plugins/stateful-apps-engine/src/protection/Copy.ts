import { BackupToolStatus, VolumeSnapshotFacts } from '../common';
import { SnapshotStorage } from '../status/volumes/snapshotStorage';

/** The copy that a working schedule has made last. Every source gives a list of these. */
export interface Copy extends SnapshotStorage {
  /** The PVC or, with `isWhole`, the app. */
  of: string;
  /** Set if it has all of the app's data, wherever that is. */
  isWhole?: true;
  /** What took it, as the subject of a sentence. */
  source: string;
  /** The reason for Protected, if no other source contributes. */
  summary?: string;
  takenAt?: string;
  snapshot?: VolumeSnapshotFacts;
  /** Why it may not bring the data back, with the fix. */
  doubt?: string;
}

/** Why a tool has no current copy. */
export interface Gap {
  state: Exclude<BackupToolStatus['state'], 'working'>;
  reason: string;
  /** The PVC. Default: all of them. */
  of?: string;
  /** Set if the tool's next run settles it. */
  isPending?: true;
}

/** What one schedule of another backup tool has done for an app. */
export interface ToolReport {
  /** As the subject of a sentence. */
  name: string;
  copies: Copy[];
  gaps: Gap[];
  /** When the report changes without an event, in milliseconds since the epoch. */
  changesAt?: number;
}

export const covers = (copy: Copy, name: string): boolean =>
  copy.isWhole ?? copy.of === name;

/** Another tool's run is overdue four hours after its due time. */
export const overdueAt = (dueAt = ''): number =>
  Date.parse(dueAt) + 4 * 3_600_000;
