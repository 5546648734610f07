/**
 * When the deletion of a pod was asked for; its timestamp is when the pod has to
 * be gone.
 *
 * @returns ISO 8601.
 * @internal
 */
export function probedAt(deletionTimestamp: string, graceSeconds = 0): string {
  const instant = Date.parse(deletionTimestamp) - graceSeconds * 1000;
  return new Date(instant).toISOString();
}
