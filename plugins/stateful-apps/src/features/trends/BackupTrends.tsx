import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';
import { TrendChart } from './TrendChart';
import { TrendsSection } from './TrendsSection';

/** The size of an app's backups over time. */
export function BackupTrends({ view }: { view: AppView }) {
  const t = useText();
  if (!view.backup) return null;
  return (
    <TrendsSection
      view={view}
      title={t('trends.backups.title')}
      description={t('trends.backups.description')}
    >
      {trends => (
        <TrendChart
          trends={trends}
          metric={trends.backupSize}
          title={t('trends.backups.size')}
          subtitle={t('trends.backups.sizeUnit')}
          empty={t('trends.backups.empty')}
          unit="bytes"
          isDiscrete
        />
      )}
    </TrendsSection>
  );
}
