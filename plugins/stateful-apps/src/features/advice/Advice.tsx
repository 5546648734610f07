import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useText } from '../../hooks/useText';
import { adviceCounts } from '../../viewModel/adviceCounts';
import { Section } from '../../components/Section';
import { AdviceList } from './AdviceList';

/** The app's recommendations, with their counts by severity. */
export function Advice({ view }: { view: AppView }) {
  const t = useText();
  return (
    <Section title={t('advice.title')} description={adviceCounts(view, t)}>
      <AdviceList view={view} />
    </Section>
  );
}
