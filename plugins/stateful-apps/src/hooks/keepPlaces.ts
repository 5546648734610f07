import { AppSummary } from '@stateful-apps/backstage-plugin-common';

/** Apps in the places that they have on the page, new ones at the end: what somebody reads does not jump. */
export function preserveOrder(
  fresh: readonly AppSummary[],
  placed: readonly AppSummary[],
): AppSummary[] {
  const unplaced = new Map(fresh.map(item => [item.id, item] as const));
  const kept: AppSummary[] = [];
  for (const { id } of placed) {
    const item = unplaced.get(id);
    if (item) kept.push(item);
    unplaced.delete(id);
  }
  return [...kept, ...unplaced.values()];
}
