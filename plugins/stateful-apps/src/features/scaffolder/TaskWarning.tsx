import { useApiHolder } from '@backstage/core-plugin-api';
import {
  scaffolderApiRef,
  useTaskEventStream,
} from '@backstage/plugin-scaffolder-react';
import Snackbar from '@material-ui/core/Snackbar';
import Alert from '@material-ui/lab/Alert';
import { TASK_WARNING } from '@stateful-apps/backstage-plugin-common/internal';
import { useState } from 'react';
import useAsync from 'react-use/esm/useAsync';
import { FreshStyles } from '../../components/FreshStyles';

function LatestWarning({ taskId }: { taskId: string }) {
  const { steps, stepLogs, completed } = useTaskEventStream(taskId);
  const [dismissed, setDismissed] = useState<string>();
  const line = Object.entries(stepLogs)
    .flatMap(([id, lines]) => (steps[id].status === 'processing' ? lines : []))
    .findLast(it => it.includes(TASK_WARNING));
  if (completed || !line || line === dismissed) return null;
  return (
    <FreshStyles>
      <Snackbar open anchorOrigin={{ vertical: 'bottom', horizontal: 'right' }}>
        <Alert
          severity="warning"
          style={{
            maxWidth: 560,
            whiteSpace: 'pre-line',
            overflowWrap: 'anywhere',
          }}
          onClose={() => setDismissed(line)}
        >
          {line.slice(line.indexOf(TASK_WARNING))}
        </Alert>
      </Snackbar>
    </FreshStyles>
  );
}

/** Shows why a task of this plugin waits, because Backstage's page hides the log until a task fails. */
export function TaskWarning({ taskId }: { taskId: string }) {
  const scaffolder = useApiHolder().get(scaffolderApiRef);
  const { value: task } = useAsync(
    async () => scaffolder?.getTask(taskId),
    [scaffolder, taskId],
  );
  const isOwn = task?.spec.steps.some(it =>
    it.action.startsWith('stateful-apps:'),
  );
  return isOwn ? <LatestWarning taskId={taskId} /> : null;
}
