import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../../hooks/useText';
import { TrendChart } from './TrendChart';
import { TrendsSection } from './TrendsSection';

/** Replication lag and write rate of a Consul app. */
export function RaftTrends({ view }: { view: AppView }) {
  const t = useText();
  if (view.kind !== 'consul') return null;
  return (
    <TrendsSection
      view={view}
      title={t('trends.raft.title')}
      description={t('trends.raft.description')}
    >
      {trends => (
        <div style={{ display: 'flex', flexWrap: 'wrap', columnGap: 32 }}>
          <TrendChart
            trends={trends}
            metric={trends.replicationLag}
            title={t('trends.raft.lag')}
            subtitle={t('trends.raft.lagUnit')}
            empty={t('trends.raft.lagEmpty')}
            unit="count"
          />
          <TrendChart
            trends={trends}
            metric={trends.writeRate}
            title={t('trends.raft.rate')}
            subtitle={t('trends.raft.rateUnit')}
            empty={t('trends.raft.rateEmpty')}
            unit="count"
          />
        </div>
      )}
    </TrendsSection>
  );
}
