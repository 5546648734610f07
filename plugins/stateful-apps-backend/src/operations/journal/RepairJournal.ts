import { CustomErrorBase } from '@backstage/errors';
import {
  AppRef,
  RepairRun,
  RepairStepRun,
} from '@stateful-apps/backstage-plugin-common';
import { RepairMove } from '@stateful-apps/backstage-plugin-common/internal';

/**
 * Another process has taken over the repair. The receiver must stop
 * immediately.
 */
export class LockLostError extends CustomErrorBase {
  name = 'LockLostError' as const;
}

export type RunEnd = Omit<Extract<RepairMove, { move: 'end' }>, 'move'> & {
  endedAt: string;
};

/** One process's hold on a repair. */
export interface RepairHold {
  id: string;
  /** A new value each time the repair is taken. */
  holder: string;
  /**
   * The fencing token, by which pods and the Lease recognize the latest holder.
   */
  fence: number;
}

/**
 * A running repair as it was last read. `beats` stops increasing when its
 * holder is gone.
 */
export interface OpenRepair {
  id: string;
  ref: AppRef;
  /** Absent if no process holds the repair. */
  holder?: string;
  fence: number;
  beats: number;
}

/**
 * Records approvals, intents and results for all backend replicas. A method
 * that takes a hold throws LockLostError and writes nothing once another
 * process has the repair.
 */
export interface RepairJournal {
  /**
   * Adds a repair, unless its StatefulSet has a running repair or its ID is in
   * use.
   *
   * @returns `run` itself if it was added, otherwise the conflicting repair.
   */
  add(run: RepairRun): Promise<RepairRun>;

  find(ref: AppRef, id: string): Promise<RepairRun | undefined>;

  /** Newest first: at most `limit` repairs that are older than `before`. Default: the newest 20. */
  list(
    ref: AppRef,
    page?: { limit: number; before?: RepairRun },
  ): Promise<RepairRun[]>;

  /** Requests that the repair stop before its next step. */
  cancel(id: string, isByTask?: boolean): Promise<void>;

  /** All running repairs. */
  open(): Promise<OpenRepair[]>;

  /**
   * Takes over a repair, with a higher fencing token than any earlier holder.
   *
   * @returns `undefined` if the repair has changed since `seen`.
   */
  take(seen: OpenRepair, holder: string): Promise<RepairHold | undefined>;

  /** Raises the fencing token of the current holder. */
  raise(hold: RepairHold, fence: number): Promise<RepairHold>;

  /** Records a heartbeat of the holder. */
  beat(hold: RepairHold): Promise<void>;

  /** Clears the holder, so that another replica can take over immediately. */
  release(hold: RepairHold): Promise<void>;

  writeStep(hold: RepairHold, step: number, run: RepairStepRun): Promise<void>;

  /** Records what the repair is waiting for, if anything. */
  writeWhy(hold: RepairHold, why: string | undefined): Promise<void>;

  end(hold: RepairHold, end: RunEnd): Promise<void>;

  /**
   * Deletes repairs approved before a timestamp, unless they are running,
   * excluded servers or still have saved files.
   */
  prune(before: string): Promise<void>;
}
