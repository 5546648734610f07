/** `meta.json` of a saved snapshot. */
export interface SnapshotMeta {
  Version: number;
  /** Term, index and timestamp. */
  ID: string;
  Index: number;
  Term: number;
  Configuration: {
    Servers: Array<{ Suffrage: number; ID: string; Address: string }>;
  };
  ConfigurationIndex: number;
  /** Bytes of the state. */
  Size: number;
}
