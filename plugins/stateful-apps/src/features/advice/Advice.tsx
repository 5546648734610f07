import { AppView } from '@stateful-apps/backstage-plugin-common';
import { Section } from '../../components/Section';
import { useText } from '../../hooks/useText';
import { AdviceList } from './AdviceList';
import { adviceCounts } from './model';

/** The app's recommendations, with their counts by severity. */
export function Advice({ view }: { view: AppView }) {
  const t = useText();
  return (
    <Section title={t('advice.title')} description={adviceCounts(view, t)}>
      <AdviceList view={view} />
    </Section>
  );
}
