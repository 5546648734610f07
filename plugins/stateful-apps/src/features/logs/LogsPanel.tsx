import { Progress } from '@backstage/core-components';
import { useTheme } from '@material-ui/core/styles';
import Alert from '@material-ui/lab/Alert';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { errorMessage } from '../../api/errors';
import { LiveAge } from '../../components/LiveAge';
import { useText } from '../../hooks/useText';
import { visibleText } from '../../model/text';
import { FollowedLogs } from './FollowedLogs';
import { LogChoices } from './LogChoices';
import { LogTopic } from './model';
import { useLogs } from './useLogs';

// Each colour has a contrast of at least 4.5:1 on the theme's paper and page.
const LIGHT = [
  '#1066c8',
  '#9a561b',
  '#0a7841',
  '#c32273',
  '#8a32ee',
  '#156575',
  '#6d5c09',
  '#b42020',
  '#296a09',
  '#a01ca0',
];
const DARK = [
  '#9cc9ff',
  '#ffb678',
  '#7fe0a8',
  '#ff9fca',
  '#d0b0ff',
  '#7fd8ea',
  '#e6cf5c',
  '#ffb3b3',
  '#b4dd7c',
  '#f2b2f2',
];

/**
 * A colour per name, by position. Colours repeat for many replicas, so the name
 * is always shown too.
 */
function useIdentityColors(
  names: readonly string[],
): ReadonlyMap<string, string> {
  const colors = useTheme().palette.type === 'dark' ? DARK : LIGHT;
  return new Map(
    names.map((name, index) => [name, colors[index % colors.length]]),
  );
}

/**
 * An app's logs with their filters. They are read only while this is mounted.
 */
export function LogsPanel(props: {
  view: AppView;
  pods: readonly string[];
  onPods: (pods: readonly string[]) => void;
  filter: { search: string; topics: readonly LogTopic[] };
  onFilter: (filter: { search: string; topics: readonly LogTopic[] }) => void;
}) {
  const { view, pods, onPods } = props;
  const t = useText();
  const [isPrevious, setPrevious] = useState(false);
  const [isWrapped, setWrapped] = useState(true);
  const state = useLogs(view.ref, isPrevious);
  const names = view.identities.map(({ name }) => name);
  const colors = useIdentityColors(names);
  const selection = { ...props.filter, pods };
  const data = 'data' in state ? state.data : undefined;
  return (
    <>
      <LogChoices
        names={names}
        colors={colors}
        hasTopics={view.kind === 'consul'}
        selection={selection}
        onSelect={next => {
          props.onFilter(next);
          onPods(next.pods);
        }}
        isPrevious={isPrevious}
        onPrevious={setPrevious}
        isWrapped={isWrapped}
        onWrap={setWrapped}
      />
      {state.status === 'connecting' && (
        <div role="status" aria-label={t('logs.loading')}>
          <Progress />
        </div>
      )}
      {state.status === 'failed' && (
        <Alert severity="error">
          {t('logs.failed', {
            message: visibleText(errorMessage(state.error)),
          })}
        </Alert>
      )}
      {data && (
        <FollowedLogs
          key={String(isPrevious)}
          app={view.ref.name}
          data={data}
          selection={selection}
          colors={colors}
          isPrevious={isPrevious}
          isWrapped={isWrapped}
        >
          <LiveAge state={state} />
        </FollowedLogs>
      )}
    </>
  );
}
