import { Progress } from '@backstage/core-components';
import Alert from '@material-ui/lab/Alert';
import { AppView } from '@stateful-apps/backstage-plugin-common';
import { useState } from 'react';
import { errorMessage } from '../../api/saidBy';
import { useLogs } from '../../hooks/logs/useLogs';
import { useText } from '../../hooks/useText';
import { LogTopic } from '../../viewModel/logTopicOf';
import { visibleText } from '../../model/text';
import { LiveAge } from '../../components/LiveAge';
import { FollowedLogs } from './FollowedLogs';
import { LogChoices } from './LogChoices';
import { useIdentityColors } from '../../components/logs/useIdentityColors';

/** The logs of an app with all that can be chosen; read for as long as it is there. */
export function LogsPanel(props: {
  view: AppView;
  pods: readonly string[];
  onPods: (pods: readonly string[]) => void;
}) {
  const { view, pods, onPods } = props;
  const t = useText();
  const [isPrevious, setPrevious] = useState(false);
  const [isWrapped, setWrapped] = useState(true);
  const [search, setSearch] = useState('');
  const [topics, setTopics] = useState<readonly LogTopic[]>([]);
  const state = useLogs(view.ref, isPrevious);
  const names = view.identities.map(({ name }) => name);
  const colors = useIdentityColors(names);
  const selection = { search, pods, topics };
  const data = 'data' in state ? state.data : undefined;
  return (
    <>
      <LogChoices
        names={names}
        colors={colors}
        hasTopics={view.kind === 'consul'}
        selection={selection}
        onSelect={next => {
          setSearch(next.search);
          setTopics(next.topics);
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
