import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../../hooks/useText';
import { TrendChart } from './TrendChart';
import { TrendsSection } from './TrendsSection';

/** Space used on the volumes that can hold data. */
export function VolumeTrends({ view }: { view: AppView }) {
  const t = useText();
  // The kubelet reports no usage for a container's own file system.
  const hasVolume = view.identities.some(({ volumes }) =>
    volumes.some(it => it.survival !== 'not-data' && it.source !== 'container'),
  );
  if (!hasVolume) return null;
  return (
    <TrendsSection
      view={view}
      title={t('trends.volumes.title')}
      description={t('trends.volumes.description')}
    >
      {trends => (
        <TrendChart
          trends={trends}
          metric={trends.volumeUsage}
          title={t('trends.volumes.usage')}
          subtitle={t('trends.volumes.usageUnit')}
          empty={t('trends.volumes.empty')}
          unit="bytes"
        />
      )}
    </TrendsSection>
  );
}
