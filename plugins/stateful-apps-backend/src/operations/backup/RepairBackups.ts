import { RepairBackup } from '@stateful-apps/backstage-plugin-common';
import { RepairHold } from '../journal/RepairJournal';

/** The data that repairs save, shared by all backend replicas. */
export interface RepairBackups {
  /** The free disk space; `undefined` if it is unknown. */
  freeBytes(): Promise<number | undefined>;

  /**
   * Stores a stream. The copy is listed, and replaces an earlier one of the
   * same name, only after it is complete and `verify` has accepted it.
   *
   * @param verify - gets the stored copy, read back; throws to discard it.
   * @throws LockLostError
   */
  save(
    hold: RepairHold,
    name: string,
    bytes: AsyncIterable<Uint8Array>,
    verify?: (stored: AsyncIterable<Uint8Array>) => Promise<void>,
  ): Promise<RepairBackup>;

  /** Sorted by name. */
  list(repairId: string): Promise<RepairBackup[]>;

  /**
   * Streams a saved file. The stream throws at a damaged chunk.
   *
   * @returns `undefined` if the file does not exist.
   * @throws Error if its key is not configured.
   */
  read(
    repairId: string,
    name: string,
  ): Promise<AsyncIterable<Uint8Array> | undefined>;

  /** Deletes copies older than a week, unless their repair runs or needs an operator. */
  prune(): Promise<void>;
}
