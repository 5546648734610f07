/** A list of objects, or none. */
export function asObjects(value: unknown): Array<Record<string, any>> {
  return Array.isArray(value) ? value : [];
}
