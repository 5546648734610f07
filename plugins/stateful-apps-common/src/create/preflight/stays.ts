/**
 * Whether an object is not being deleted. One that ends is in no new app's way:
 * Kubernetes makes nothing of its name before it is gone.
 *
 * @internal
 */
export function isNotTerminating({
  deletionTimestamp,
}: {
  deletionTimestamp?: string;
}): boolean {
  return deletionTimestamp === undefined;
}
