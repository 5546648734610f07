import { renderInTestApp } from '@backstage/test-utils';
import { fireEvent, screen } from '@testing-library/react';
import { ScheduledRuns } from './ScheduledRuns';

it('folds the runs into one line that counts the failures', async () => {
  const runs = [
    { state: 'running' },
    { state: 'failed', error: 'exceeded quota' },
    { state: 'succeeded', backupId: 'auto-20270105-1000' },
  ].map((it, id) => ({ ...it, id, startedAt: '2027-01-05T10:00:00Z' }));
  await renderInTestApp(<ScheduledRuns runs={runs} />);
  expect(screen.getByText(/1 succeeded, 1 failed/)).toBeVisible();
  expect(screen.queryByRole('table')).toBeNull();
  fireEvent.click(screen.getByRole('button', { name: 'Show the runs (3)' }));
  expect(
    screen
      .getAllByRole('row')
      .slice(1)
      .map(it => it.textContent),
  ).toEqual([
    expect.stringContaining('Not finished'),
    expect.stringMatching(/Failed.*exceeded quota/),
    expect.stringMatching(/Succeeded.*auto-20270105-1000/),
  ]);
});
