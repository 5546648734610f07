import { AppRootElementBlueprint } from '@backstage/frontend-plugin-api';
import { lazy, Suspense, useEffect } from 'react';
import { useLocation } from 'react-router-dom';
import { ScopedStyles } from './components/ScopedStyles';
import { pauseStreamsWhileVisible } from './api/StreamSlots';

const TaskWarning = lazy(async () => ({
  default: (await import('./features/scaffolder/TaskWarning')).TaskWarning,
}));

/** The scaffolder's page can be mounted at any path. */
const TASK_PATH = /\/tasks\/([\da-f-]{36})\/?$/;

function OnTaskPage() {
  const taskId = TASK_PATH.exec(useLocation().pathname)?.[1];
  // A visible task's page holds five of the browser's six HTTP/1.1 connections.
  useEffect(() => (taskId ? pauseStreamsWhileVisible() : undefined), [taskId]);
  if (!taskId) return null;
  return (
    <Suspense>
      <ScopedStyles>
        <TaskWarning key={taskId} taskId={taskId} />
      </ScopedStyles>
    </Suspense>
  );
}

/** The task's page has no extension point, so this element renders beside every page. */
export const taskWarningExtension = AppRootElementBlueprint.make({
  name: 'task-warning',
  params: { element: <OnTaskPage /> },
});
