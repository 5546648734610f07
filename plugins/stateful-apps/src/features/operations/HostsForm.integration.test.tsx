import { renderInTestApp, TestApiProvider } from '@backstage/test-utils';
import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { statefulAppsApiRef } from '../../api';
import { HostsForm } from './HostsForm';

const app = { cluster: 'one', namespace: 'course', name: 'consul' };
const request = { repair: 'quorum' };
const hosts = [
  { id: 'node-1@a', node: 'node-1', providerId: 'aws:///eu-west-1a/i-1' },
  { id: 'node-1@b', node: 'node-1', providerId: 'aws:///eu-west-1a/i-1' },
  { id: 'node-2@c', node: 'node-2' },
];

async function show(cannotConfirm?: string) {
  const confirmHosts = jest.fn();
  await renderInTestApp(
    <TestApiProvider apis={[[statefulAppsApiRef, { confirmHosts }]]}>
      <HostsForm
        app={app}
        request={request}
        plan={{ guards: [{ hosts }], cannotConfirm }}
        onConfirmed={() => {}}
      />
    </TestApiProvider>,
  );
  return confirmHosts;
}

it('confirms only the hosts whose names are typed, after a warning', async () => {
  const confirmHosts = await show();
  expect(screen.getByRole('note')).toHaveTextContent('split brain');
  const [first, second] = screen.getAllByRole('textbox');
  await userEvent.type(second, 'node-1');
  expect(screen.getByRole('button')).toBeDisabled();
  await userEvent.type(first, ' Node-1{Enter}');
  await screen.findByText(/^Confirmed/);
  expect(confirmHosts).toHaveBeenCalledWith(app, {
    request,
    hosts: ['node-1@a', 'node-1@b'],
    names: ['node-1', 'node-1'],
  });
});

it('shows others the hosts and whom to ask', async () => {
  await show('Ask a member of group:default/platform.');
  expect(screen.getByText(/aws:\/\/\/eu-west-1a\/i-1/)).toBeVisible();
  expect(screen.getByText(/group:default\/platform/)).toBeVisible();
  expect(screen.queryByRole('textbox')).toBeNull();
});
