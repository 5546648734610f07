/** The first turn that is no sooner than `soonest`, of those that come each `interval` from `first` on. */
export function nextProbeTime(
  first: number,
  interval: number,
  soonest: number,
): number {
  return first + Math.ceil((soonest - first) / interval) * interval;
}
