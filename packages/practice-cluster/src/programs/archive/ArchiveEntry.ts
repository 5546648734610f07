/** One directory or file of an archive. */
export interface ArchiveEntry {
  /** With `/` between names, and none at either end. */
  path: string;
  /** Undefined for a directory. */
  bytes: Uint8Array | undefined;
  /** Milliseconds since the epoch. */
  modified: number;
}
