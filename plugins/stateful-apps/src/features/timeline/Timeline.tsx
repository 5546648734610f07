import Typography from '@material-ui/core/Typography';
import { AppView, TimelineView } from '@stateful-apps/backstage-plugin-common';
import { useMemo } from 'react';
import { useText } from '../../hooks/useText';
import { useTimeline } from '../../hooks/useTimeline';
import { timelineModel } from './model';
import { AsyncContent } from '../../components/AsyncContent';
import { TextButton } from '../../components/TextButton';
import { SaveTimeline } from '../../components/timeline/SaveTimeline';
import { TimelineTable } from '../../components/timeline/TimelineTable';

/** The entries, with what keeps them from being whole. */
export function TimelineList({ view }: { view: AppView }) {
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
  const { items } = props.timeline;
  const t = useText();
  const model = useMemo(
    () => timelineModel({ ref, identities }, items, t),
    [ref, identities, items, t],
  );
  if (items.length === 0) {
    return <Typography variant="body2">{t('timeline.none')}</Typography>;
  }
  return (
    <>
      <SaveTimeline app={ref} />
      <TimelineTable timeline={model} />
    </>
  );
}
