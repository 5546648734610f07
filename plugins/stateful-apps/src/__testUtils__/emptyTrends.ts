import { TrendRange, TrendsView } from '@stateful-apps/backstage-plugin-common';
import { TREND_RANGE_MS } from '@stateful-apps/backstage-plugin-common/internal';
import { NOW } from './now';

/** Trends without samples that end at `NOW` and have 60 steps. */
export function emptyTrends(range: TrendRange): TrendsView {
  const none = { series: [], total: 0 };
  return {
    range,
    from: new Date(Date.parse(NOW) - TREND_RANGE_MS[range]).toISOString(),
    asOf: NOW,
    stepMs: TREND_RANGE_MS[range] / 60,
    lanes: [{ spans: [] }],
    events: [],
    replicationLag: none,
    writeRate: none,
    volumeUsage: none,
    backupSize: none,
  };
}
