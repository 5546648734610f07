import { useApiHolder } from '@backstage/core-plugin-api';
import {
  scaffolderApiRef,
  TaskStream,
  useTaskEventStream,
} from '@backstage/plugin-scaffolder-react';
import Snackbar from '@material-ui/core/Snackbar';
import Alert from '@material-ui/lab/Alert';
import { TASK_WARNING } from '@stateful-apps/backstage-plugin-common/internal';
import { useState } from 'react';
import useAsync from 'react-use/esm/useAsync';
import { FreshStyles } from '../../components/FreshStyles';

function LatestWarning({ steps, stepLogs, completed }: TaskStream) {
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

/** Backstage lists even the steps whose condition is false, and has no option against that. */
function HideUnusedSteps({ task, steps }: TaskStream) {
  const rules = task?.spec.steps.map((it, index) =>
    it.if !== undefined && steps[it.id]?.status === 'skipped'
      ? `div:nth-child(${index + 1}):has(> button [data-testid="step-label"]) { display: none }`
      : '',
  );
  return <style>{rules?.join('')}</style>;
}

function OwnTask({ taskId }: { taskId: string }) {
  const stream = useTaskEventStream(taskId);
  return (
    <>
      <HideUnusedSteps {...stream} />
      <LatestWarning {...stream} />
    </>
  );
}

/** Shows why a task of this plugin waits, because Backstage's page hides the log until a task fails. Also hides its unused steps. */
export function TaskWarning({ taskId }: { taskId: string }) {
  const scaffolder = useApiHolder().get(scaffolderApiRef);
  const { value: task } = useAsync(
    async () => scaffolder?.getTask(taskId),
    [scaffolder, taskId],
  );
  const isOwn = task?.spec.steps.some(it =>
    it.action.startsWith('stateful-apps:'),
  );
  return isOwn ? <OwnTask taskId={taskId} /> : null;
}
