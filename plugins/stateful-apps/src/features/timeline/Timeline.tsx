import { useApi } from '@backstage/core-plugin-api';
import { makeStyles } from '@material-ui/core/styles';
import Typography from '@material-ui/core/Typography';
import Alert from '@material-ui/lab/Alert';
import {
  AppRef,
  AppView,
  TimelineView,
} from '@stateful-apps/backstage-plugin-common';
import { useMemo } from 'react';
import useAsyncFn from 'react-use/esm/useAsyncFn';
import { statefulAppsApiRef } from '../../api';
import { errorMessage } from '../../api/errors';
import { AsyncContent } from '../../components/AsyncContent';
import { saveFile } from '../../components/saveFile';
import { Section } from '../../components/Section';
import { TextButton } from '../../components/TextButton';
import { useText } from '../../hooks/useText';
import { Checked } from '../../model/appearance';
import { visibleText } from '../../model/text';
import { timelineMarkdown, timelineModel } from './model';
import { TimelineTable } from './TimelineTable';
import { loadTimeline, useTimeline } from './useTimeline';

const useStyles = makeStyles(
  theme => ({ button: { marginLeft: theme.spacing(2) } }),
  { name: 'StatefulAppsSaveTimeline' },
);

/**
 * Saves the full timeline for a post-mortem, including entries that are not
 * shown.
 */
function SaveTimeline({ app, checked }: { app: AppRef; checked: Checked }) {
  const api = useApi(statefulAppsApiRef);
  const classes = useStyles();
  const t = useText();
  const [{ error, loading }, save] = useAsyncFn(async () => {
    const { items } = await loadTimeline(api, app, Infinity);
    const text = timelineMarkdown(app, items, t, checked);
    saveFile(`timeline-${app.namespace}-${app.name}.md`, text);
  }, [api, app, t, checked]);
  return (
    <>
      <span className={classes.button}>
        <TextButton disabled={loading} onClick={save}>
          {t('timeline.export')}
        </TextButton>
      </span>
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
function TimelineList({ view }: { view: AppView }) {
  const t = useText();
  const { ref, notLive, timeline } = view;
  const { showOlder, ...answer } = useTimeline(ref, timeline);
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
          <Entries view={view} timeline={found} />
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

function Entries(props: { view: AppView; timeline: TimelineView }) {
  const { ref, identities } = props.view;
  const { checked } = props.view.verdict;
  const { items } = props.timeline;
  const t = useText();
  const model = useMemo(
    () => timelineModel({ ref, identities }, items, t, checked),
    [ref, identities, items, t, checked],
  );
  if (items.length === 0) {
    return <Typography variant="body2">{t('timeline.none')}</Typography>;
  }
  return (
    <>
      <SaveTimeline app={ref} checked={checked} />
      <TimelineTable app={ref} timeline={model} />
    </>
  );
}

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
