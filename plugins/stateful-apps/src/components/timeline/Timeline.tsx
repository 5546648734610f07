import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';
import { Section } from '../Section';
import { TimelineList } from '../../features/timeline/Timeline';

/** What happened to the app. */
export function Timeline({ view }: { view: AppView }) {
  const t = useText();
  return (
    <Section
      title={t('timeline.title')}
      description={t('timeline.description')}
    >
      <TimelineList view={view} />
    </Section>
  );
}
