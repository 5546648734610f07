import { AppRef, TimelineView } from '@stateful-apps/backstage-plugin-common';
import { StatefulAppsApi } from '../../api';

/** As many as the backend gives at once. */
const PAGE = 200;

/** The newest entries of a timeline, page by page; fewer where there are no more. */
export async function loadTimeline(
  api: StatefulAppsApi,
  app: AppRef,
  count: number,
): Promise<TimelineView> {
  const first = await api.getTimeline(app, { limit: Math.min(PAGE, count) });
  const items = [...first.items];
  let cursor = first.nextCursor;
  while (cursor && items.length < count) {
    const limit = Math.min(PAGE, count - items.length);
    const page = await api.getTimeline(app, { limit, cursor });
    items.push(...page.items);
    cursor = page.nextCursor;
  }
  return { asOf: first.asOf, items, ...(cursor && { nextCursor: cursor }) };
}
