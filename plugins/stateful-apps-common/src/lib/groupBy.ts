/** Keeps the order of the items, within the groups and among them. */
export function groupBy<T>(
  items: T[],
  keyOf: (item: T) => string | number,
): T[][] {
  const groups = new Map<string | number, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group) group.push(item);
    else groups.set(key, [item]);
  }
  return [...groups.values()];
}
