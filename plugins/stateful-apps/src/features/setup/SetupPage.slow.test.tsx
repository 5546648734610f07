import { screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { Route, Routes } from 'react-router-dom';
import { consulView } from '../../__testUtils__/appView';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { FleetRoutes } from '../fleet/FleetRoutes';

const COMMAND = 'kubectl apply -f docs/rbac/repair.yaml';
const FAILING = {
  asOf: '2026-11-22T10:00:00.000Z',
  status: 'failed',
  checks: [
    { id: 'gateway', title: 'Gateway', status: 'passed', message: 'Up.' },
  ],
  clusters: [
    {
      name: 'prod',
      checks: [
        {
          id: 'repair-rbac',
          title: 'Repair RBAC',
          status: 'failed',
          message: '<b>Denied</b>.',
          fix: 'Grant the permissions. See dist-packages/docs/rbac.md#tokens.',
          commands: [COMMAND],
        },
        { id: 'path', title: 'Path', status: 'not-tested', message: 'No pod.' },
      ],
    },
  ],
};

describe('the setup check', () => {
  const server = mockServer();

  function show(path, backend, ...responses) {
    server.use(
      http.post('*/setup/check', () => responses.shift()),
      ...backend.handlers,
    );
    return renderWithBackend(
      <Routes>
        <Route path="/stateful-apps/*" element={<FleetRoutes />} />
      </Routes>,
      { path },
    );
  }

  it('opens from an empty fleet page, and shows each result with its fix', async () => {
    const { container } = show(
      '/stateful-apps',
      new FakeBackend([]),
      HttpResponse.json(FAILING),
    );
    const hint = await screen.findByRole('note');
    await userEvent.click(within(hint).getByText('Check the setup'));

    const table = await screen.findByRole('table', { name: 'Cluster prod' });
    const [, failed, untested] = within(table).getAllByRole('row');
    expect(failed).toHaveTextContent(
      'FailedRepair RBAC<b>Denied</b>.Fix: Grant the permissions.',
    );
    expect(failed).toHaveTextContent(COMMAND);
    expect(within(failed).getByRole('link')).toHaveAttribute(
      'href',
      '/stateful-apps/setup?manual=rbac#tokens',
    );
    expect(untested).toHaveTextContent('Not testedPathNo pod.');
    expect(screen.getByRole('status')).toHaveTextContent(
      'The setup has problemsFailed: 1 · Not tested: 1 · Passed: 1',
    );
    expect(screen.queryByText('Gateway')).toBeNull();
    await userEvent.click(screen.getByText('Show 1 passed check'));
    expect(screen.getByRole('table', { name: 'Backend' })).toHaveTextContent(
      'PassedGatewayUp.',
    );
    await expectNoViolations(container);
  });

  it.each([
    ['plainly if the fleet has no problem', {}, 0],
    ['prominently if it has one', { problems: ['No gateway.'] }, 1],
  ])('is linked %s', async (_, more, notes) => {
    show('/stateful-apps', new FakeBackend([consulView(3)], more));
    await screen.findByRole('table', { name: 'Stateful apps' });
    expect(screen.getByText('Check the setup').closest('a')).toHaveAttribute(
      'href',
      '/stateful-apps/setup',
    );
    expect(screen.queryAllByRole('note')).toHaveLength(notes);
  });

  it('sends a test alert, and shows why it failed', async () => {
    const alerts = {
      id: 'alerts',
      title: 'Alerts',
      status: 'passed',
      message: 'Up.',
    };
    show(
      '/stateful-apps/setup',
      new FakeBackend([]),
      HttpResponse.json({ ...FAILING, checks: [alerts] }),
    );
    server.use(
      http.post('*/setup/test-alert', () =>
        HttpResponse.json({ ...alerts, status: 'failed', message: 'Refused.' }),
      ),
    );
    await userEvent.click(await screen.findByText('Send a test alert'));
    expect(await screen.findByText('Refused.')).toBeInTheDocument();
    expect(screen.getByText('The test alert was not sent')).toBeInTheDocument();
  });

  it('is not needed to learn that alerts are not delivered', async () => {
    const alertsProblem = 'Nobody is alerted.';
    const { handlers } = new FakeBackend([consulView(3)]);
    const access = http.get('*/access', () =>
      HttpResponse.json({ permissions: [], alertsProblem }),
    );
    show('/stateful-apps', { handlers: [access, ...handlers] });
    expect(await screen.findByText(alertsProblem)).toBeInTheDocument();
  });

  it('drops the earlier result when a new run is refused', async () => {
    const error = {
      name: 'NotAllowedError',
      message: 'Ask for the permission.',
    };
    show(
      '/stateful-apps/setup',
      new FakeBackend([]),
      HttpResponse.json(FAILING),
      HttpResponse.json(
        { error, response: { statusCode: 403 } },
        { status: 403 },
      ),
    );
    await screen.findByRole('table', { name: 'Cluster prod' });
    await userEvent.click(screen.getByRole('button', { name: 'Run again' }));
    expect(await screen.findByText(error.message)).toBeInTheDocument();
    expect(screen.getByRole('status')).toHaveTextContent(
      'You do not have permission to run the setup check',
    );
    expect(screen.queryByRole('table')).toBeNull();
  });
});
