/** The most tasks of one kind that hold snapshot data in one backend replica's memory. */
export const SNAPSHOT_SLOTS = 8;

/**
 * Whether a cluster may start another task. Half of the slots are reserved for
 * clusters that have none, so that a cluster that hangs cannot take them all.
 *
 * @param taken - The cluster of each task that holds a slot.
 */
export function hasSlot(cluster: string, taken: readonly string[]): boolean {
  return taken.length < SNAPSHOT_SLOTS / (taken.includes(cluster) ? 2 : 1);
}
