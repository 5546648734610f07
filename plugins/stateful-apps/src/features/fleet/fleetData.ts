import {
  AppSummary,
  FleetStreamMessage,
  stringifyAppRef,
} from '@stateful-apps/backstage-plugin-common';
import { FleetData } from '../../hooks/FleetData';

type Changes = Extract<FleetStreamMessage, { type: 'changes' }>;

/** The list after some changes; rows change in their places, and keep their entities: the stream does not know what the catalog says. */
export function applyFleetChanges(
  data: FleetData,
  message: Changes,
): FleetData {
  const changed = new Map(
    message.changed.map(item => [item.id, item] as const),
  );
  const removed = new Set(message.removed.map(stringifyAppRef));
  const counts = { ...data.counts };
  let { total } = data;
  const items: AppSummary[] = [];
  for (const item of data.items) {
    if (removed.delete(item.id)) {
      counts[item.state] -= 1;
      total -= 1;
      continue;
    }
    const { entityRefs } = item;
    const next = { ...(changed.get(item.id) ?? item), entityRefs };
    changed.delete(item.id);
    counts[item.state] -= 1;
    counts[next.state] += 1;
    items.push(next);
  }
  const isBeyond = changed.size > 0 || removed.size > 0;
  return {
    ...data,
    items,
    counts,
    total,
    revision: message.revision,
    asOf: message.asOf,
    sentAt: message.sentAt,
    clusters: message.clusters ?? data.clusters,
    problems: message.clusters ? message.problems : data.problems,
    outdatedSince:
      data.outdatedSince ?? (isBeyond ? message.revision : undefined),
  };
}
