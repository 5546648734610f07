import { renderInTestApp, TestApiProvider } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { appView } from '../../__testUtils__/appView';
import { statefulAppsApiRef } from '../../api';
import { AcceptLoss } from './AcceptLoss';

it('accepts the loss that it shows, after a warning, and shows a refusal', async () => {
  const view = appView(1, { loss: { at: '2027-01-08T10:00:00Z' } });
  const acceptLoss = jest
    .fn()
    .mockRejectedValueOnce(new Error('Only the owner can accept a loss.'));
  await renderInTestApp(
    <TestApiProvider apis={[[statefulAppsApiRef, { acceptLoss }]]}>
      <AcceptLoss view={view} />
    </TestApiProvider>,
  );
  const accept = () => screen.queryByRole('button', { name: /^Continue/ });
  expect(accept()).toBeNull();
  await userEvent.click(screen.getByText('Accept the loss'));
  expect(screen.getByText(/^The lost data stays lost/)).toBeVisible();

  await userEvent.click(accept());
  expect(await screen.findByRole('alert')).toHaveTextContent('Only the owner');
  await userEvent.click(accept());
  expect(acceptLoss).toHaveBeenLastCalledWith(view.ref, { at: view.loss.at });
  expect(accept()).toBeDisabled();
});
