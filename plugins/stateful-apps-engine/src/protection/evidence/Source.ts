import {
  ProtectionCode,
  ProtectionSchedule,
  ToolCopy,
  ToolInputs,
  ToolRestore,
  VolumeSnapshotFacts,
} from '../../common';
import { AssessContext } from '../../status/context';
import { LostClaim } from '../../status/losses/toolCopies';
import { SnapshotStorage } from '../../status/volumes/snapshotStorage';

/** The copy that a working schedule has made last. */
export interface Copy extends SnapshotStorage {
  /** The PVC or, with `isWhole`, the app. */
  of: string;
  /** Set if it has all of the app's data, wherever that is. */
  isWhole?: true;
  /** Set if only the owner's word shows what it holds. */
  isStated?: true;
  /** Set if it has the data, but is not the schedule's last copy, so that it protects nothing. */
  isEarlier?: true;
  /** What took it, as the subject of a sentence. */
  source: string;
  /** The reason for Protected, if no other source contributes. */
  summary?: string;
  takenAt?: string;
  snapshot?: VolumeSnapshotFacts;
  /** Why it may not bring the data back, with the fix. */
  doubt?: string;
}

/** Why a source has no current copy. */
export interface Gap {
  code: ProtectionCode;
  reason: string;
  /** The PVC. Default: all of them. */
  of?: string;
  /** Set if the source's next run settles it. */
  isPending?: true;
}

/** What one schedule has done for an app. */
export interface Report {
  /** Set for another tool's schedule: the tool in lower case, and the schedule as the subject of a sentence. */
  tool?: { id: string; name: string };
  copies: Copy[];
  gaps: Gap[];
  /** Set if it saves the data that is not on a PVC too. */
  isWhole?: true;
  /** Set if it is one of this plugin's schedules, and runs. */
  isScheduled?: boolean;
  schedule?: ProtectionSchedule;
  /** When its copies were taken, also manual ones. */
  takenAt?: Array<string | undefined>;
  /** When the report changes without an event, in milliseconds since the epoch. */
  changesAt?: number;
}

/** Something that saves apps. This plugin restores its own copies by an operation, so only other tools have `restore`. */
export interface Source {
  reports(context: AssessContext): Report[];
  restore?: {
    tool: string;
    /** All that the tool holds of these inputs, also of earlier PVCs. */
    copies(inputs: ToolInputs): ToolCopy[];
    /** How to bring PVCs back from one backup. */
    steps(
      namespace: string,
      found: ReadonlyArray<{ claim: LostClaim; copy: ToolCopy }>,
    ): Pick<ToolRestore, 'warning' | 'steps'>;
  };
}

export const covers = (copy: Copy, name: string): boolean =>
  copy.isWhole ?? copy.of === name;

/** Clocks differ by less than this. A later time is no evidence. */
const SKEW_MS = 15 * 60_000;

export const isInFuture = (at: string | undefined, now: number): boolean =>
  Date.parse(at ?? '') > now + SKEW_MS;
