import { RepairBackup } from '@stateful-apps/backstage-plugin-common';
import { RepairHold } from '../journal/RepairJournal';

/** Data that repairs save, for all replicas of the backend. */
export interface RepairBackups {
  /** How much room there is for more; `undefined` where nobody can tell. */
  freeBytes(): Promise<number | undefined>;

  /**
   * Stores a stream. The copy is listed, and replaces an earlier one of the same
   * name, only after it is complete and `verify` has accepted it.
   *
   * @param verify - gets the stored copy, read back; throws to discard it.
   * @throws OvertakenError
   */
  save(
    hold: RepairHold,
    name: string,
    bytes: AsyncIterable<Uint8Array>,
    verify?: (stored: AsyncIterable<Uint8Array>) => Promise<void>,
  ): Promise<RepairBackup>;

  /** By name. */
  list(repairId: string): Promise<RepairBackup[]>;

  /**
   * What was saved under a name, in pieces; throws where one of them is not as it was.
   *
   * @returns `undefined` where there is none.
   * @throws Error if its key is not configured.
   */
  read(
    repairId: string,
    name: string,
  ): Promise<AsyncIterable<Uint8Array> | undefined>;

  /** Deletes copies older than a week, unless their repair runs or needs an operator. */
  prune(): Promise<void>;
}
