/** Where pods of the set would be, and where none may go. @internal */
export interface Occupancy {
  /** The nodes of its pods, by ordinal. */
  pods: ReadonlyMap<number, string>;
  closed: ReadonlySet<string>;
}
