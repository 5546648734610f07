import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useServerViews } from '../../hooks/useServerViews';
import { useText } from '../../hooks/useText';
import { AsyncContent } from '../AsyncContent';
import { Section } from '../Section';
import { ServerComparison } from '../../features/serverViews/ServerViews';

/** What each Consul server says for itself. */
export function ServerViews({ view }: { view: AppView }) {
  const t = useText();
  if (view.kind !== 'consul') return null;
  return (
    <Section
      title={t('serverViews.title')}
      description={t('serverViews.description')}
    >
      <LoadedViews view={view} />
    </Section>
  );
}

function LoadedViews({ view }: { view: AppView }) {
  return (
    <AsyncContent
      answer={useServerViews(view.ref, view.revision)}
      of="serverViews"
    >
      {views => <ServerComparison views={views} />}
    </AsyncContent>
  );
}
