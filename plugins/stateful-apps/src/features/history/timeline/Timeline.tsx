import { useApi } from '@backstage/core-plugin-api';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  AppView,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import { useMemo } from 'react';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../../api';
import { errorMessage } from '../../../api/errors';
import { AsyncContent } from '../../../components/AsyncContent';
import { saveFile } from '../../../components/saveFile';
import { Section } from '../../../components/Section';
import { TextButton } from '../../../components/TextButton';
import { useText } from '../../../hooks/useText';
import { Checked } from '../../../model/appearance';
import { visibleText } from '../../../model/text';
import { timelineMarkdown, timelineModel } from './model';
import { ScheduledRuns } from './ScheduledRuns';
import { TimelineTable } from './TimelineTable';
import { loadTimeline, useTimeline } from './useTimeline';

/**
 * Saves the full timeline for a post-mortem, including entries that are not
 * shown.
 */
function SaveTimeline({ app, checked }: { app: AppRef; checked: Checked }) {
  const api = useApi(statefulAppsApiRef);
  const t = useText();
  const [{ error, loading }, save] = useAsyncFn(async () => {
    const { items } = await loadTimeline(api, app, Infinity);
    const text = timelineMarkdown(app, items, t, checked);
    saveFile(`timeline-${app.namespace}-${app.name}.md`, text);
  }, [api, app, t, checked]);
  return (
    <>
      <TextButton disabled={loading} onClick={save}>
        {t('timeline.export')}
      </TextButton>
      {error && (
        <Alert severity="error">
          {t('timeline.exportFailed', {
            message: visibleText(errorMessage(error)),
          })}
        </Alert>
      )}
    </>
  );
}

/** The entries, with a note if some may be missing. */
function TimelineList({ app, view }: { app: AppRef; view?: AppView }) {
  const t = useText();
  const notLive = view?.notLive ?? [];
  // A scheduled run adds no entry, but changes the protection.
  const { state, schedule } = view?.protection ?? {};
  const mark = [view?.timeline, schedule && state, schedule?.nextAt].join();
  const { showOlder, ...answer } = useTimeline(app, mark);
  return (
    <AsyncContent answer={answer} of="timeline">
      {found => (
        <>
          {notLive.length > 0 && (
            <Typography variant="body2" color="textSecondary">
              {t('timeline.partial', {
                resources: notLive.map(({ resource }) => resource).join(', '),
              })}
            </Typography>
          )}
          {found.scheduledRuns && <ScheduledRuns runs={found.scheduledRuns} />}
          <Entries app={app} checked={view?.verdict.checked} timeline={found} />
          {found.nextCursor && (
            <TextButton disabled={answer.isLoading} onClick={showOlder}>
              {t('timeline.older')}
            </TextButton>
          )}
        </>
      )}
    </AsyncContent>
  );
}

function Entries(props: {
  app: AppRef;
  checked: Checked;
  timeline: TimelineView;
}) {
  const { app: ref, checked } = props;
  const { items } = props.timeline;
  const t = useText();
  const rows = useMemo(
    () => timelineModel(ref, items, t, checked),
    [ref, items, t, checked],
  );
  if (items.length === 0) {
    return <Typography variant="body2">{t('timeline.none')}</Typography>;
  }
  return (
    <>
      <SaveTimeline app={ref} checked={checked} />
      <TimelineTable app={ref} rows={rows} />
    </>
  );
}

/** What happened to the app. */
export function Timeline({ view }: { view: AppView }) {
  const t = useText();
  return (
    <Section title={t('timeline.title')}>
      <TimelineList app={view.ref} view={view} />
    </Section>
  );
}

/** What happened to an app that no longer exists. */
export function PastTimeline({ app }: { app: AppRef }) {
  const t = useText();
  return (
    <Section heading="h2" title={t('timeline.title')}>
      <TimelineList app={app} />
    </Section>
  );
}
