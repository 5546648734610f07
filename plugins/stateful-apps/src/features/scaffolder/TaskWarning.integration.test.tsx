import { scaffolderApiRef } from '@backstage/plugin-scaffolder-react';
import { TaskSteps } from '@backstage/plugin-scaffolder-react/alpha';
import { renderInTestApp, TestApiProvider } from '@backstage/test-utils';
import { screen, waitFor } from '@testing-library/react';
import { TaskWarning } from './TaskWarning';

const action = 'stateful-apps:nginx:create';
const steps: any[] = [
  { id: 'a', name: 'Create', action, status: 'completed' },
  { id: 'b', name: 'Publish', action, if: false, status: 'skipped' },
  { id: 'c', name: 'Wait', action, if: true, status: 'failed' },
  { id: 'd', name: 'Check', action, status: 'skipped' },
];

const scaffolder: any = {
  getTask: async () => ({ spec: { steps } }),
  streamLogs: () => ({
    subscribe({ next }) {
      for (const { id, status } of steps)
        next({ type: 'log', body: { stepId: id, status } });
      return { unsubscribe() {} };
    },
  }),
};

it("hides only the skipped steps with a condition in Backstage's list", async () => {
  await renderInTestApp(
    <TestApiProvider apis={[[scaffolderApiRef, scaffolder]]}>
      <TaskSteps steps={steps} />
      <TaskWarning taskId="task" />
    </TestApiProvider>,
  );
  await waitFor(() => expect(screen.getByText('Publish')).not.toBeVisible(), {
    timeout: 5_000,
  });
  for (const name of ['Create', 'Wait', 'Check'])
    expect(screen.getByText(name)).toBeVisible();
}, 30_000);
