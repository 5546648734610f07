import { screen } from '@testing-library/react';
import { consulView } from '../../__testUtils__/appView';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { RepairButton } from './RepairButton';

it.each([
  ['needs-person', 1],
  ['healing', 0],
])('offers the repair of QuorumAway as %s %i times', async (state, count) => {
  const verdict = { state, reason: 'QuorumAway', sentence: '', evidence: [] };
  await renderWithBackend(
    <main>
      <RepairButton view={consulView(3, { verdict })} />
    </main>,
  );
  await screen.findByRole('main');
  expect(screen.queryAllByText(/^Review the repair/)).toHaveLength(count);
});
