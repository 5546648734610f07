import { CustomErrorBase } from '@backstage/errors';
import {
  AppRef,
  RepairRun,
  RepairState,
  RepairStepRun,
} from '@stateful-apps/backstage-plugin-common';

/** Another process works on the repair by now: whoever gets this does nothing more. */
export class LockLostError extends CustomErrorBase {
  name = 'LockLostError' as const;
}

/**
 * Whether a repair is still ours, or has done all of a step, cannot be told at
 * this moment. It is looked at, and tried again.
 */
export class UnconfirmedError extends CustomErrorBase {
  name = 'UnconfirmedError' as const;
}

/** Who works on a repair. */
export interface RepairHold {
  id: string;
  /** Another one each time that it is taken. */
  holder: string;
  /** Tells those outside of the database who came later. */
  fence: number;
}

/** A repair that runs, as it was last seen. Its beats stand still once its holder is gone. */
export interface OpenRepair {
  id: string;
  ref: AppRef;
  /** Left out where nobody works on it. */
  holder?: string;
  fence: number;
  beats: number;
}

/**
 * What was approved, intended and done, for all replicas of the backend. What
 * takes a hold throws OvertakenError and writes nothing once somebody else has
 * the repair.
 */
export interface RepairJournal {
  /**
   * Begins a repair, unless another one of its StatefulSet runs or has its id.
   *
   * @returns `run` itself if it has begun, else the one that is in its way.
   */
  add(run: RepairRun): Promise<RepairRun>;

  find(ref: AppRef, id: string): Promise<RepairRun | undefined>;

  /** The newest first, and no more than the newest 20. */
  list(ref: AppRef): Promise<RepairRun[]>;

  /** Leaves the wish that it ends before its next step. */
  cancel(id: string): Promise<void>;

  /** All that run. */
  open(): Promise<OpenRepair[]>;

  /**
   * Takes it over, with a fence above that of every holder before.
   *
   * @returns `undefined` where it is not as it was seen any more.
   */
  take(seen: OpenRepair, holder: string): Promise<RepairHold | undefined>;

  /** Raises the fence of whoever holds it already. */
  raise(hold: RepairHold, fence: number): Promise<RepairHold>;

  /** Shows that the holder lives. */
  beat(hold: RepairHold): Promise<void>;

  /** Nobody works on it from now on; another replica may at once. */
  release(hold: RepairHold): Promise<void>;

  writeStep(hold: RepairHold, step: number, run: RepairStepRun): Promise<void>;

  /** What it waits for at this moment, if anything. */
  writeWhy(hold: RepairHold, why: string | undefined): Promise<void>;

  end(
    hold: RepairHold,
    end: {
      state: Exclude<RepairState, 'running'>;
      why: string;
      endedAt: string;
    },
  ): Promise<void>;

  /**
   * Forgets the repairs that were approved before an instant, unless they run or
   * have left servers out.
   */
  prune(before: string): Promise<void>;
}
