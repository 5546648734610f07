import {
  ForecastQuestion,
  ForecastView,
} from '@stateful-apps/backstage-plugin-common';
import { drainOrder, forecast } from '@stateful-apps/engine/forecast';
import { loadFixture } from '@stateful-apps/engine/testUtils';
import { act, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { EntityStateful } from '../entity/EntityStateful';

/** The backend's forecast for the course's Consul without volumes. */
function recorded(question: ForecastQuestion): ForecastView {
  const inputs = loadFixture('consul-no-volume');
  return { ...forecast(inputs, question), question, asOf: NOW };
}

describe('WhatIf', () => {
  const server = mockServer();
  const user = userEvent.setup();

  async function show(options: Partial<FakeBackend> = {}) {
    const asked: ForecastQuestion[] = [];
    const view = consulView(3);
    const backend = Object.assign(new FakeBackend([view]), {
      forecast: (question: ForecastQuestion) => {
        asked.push(question);
        return recorded(question);
      },
      ...options,
    });
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<EntityStateful />, {
      entity: consulEntity,
      path: '/?tab=what-if',
    });
    const section = await screen.findByRole('region', { name: 'What if' });
    return { asked, backend, container, section, view };
  }

  const ask = () =>
    user.click(screen.getByRole('button', { name: 'Run the forecast' }));

  async function choose(type: string) {
    await user.click(screen.getByRole('button', { name: /^What if/ }));
    await user.click(screen.getByRole('option', { name: type }));
  }

  it('requests nothing until the form is submitted', async () => {
    const { asked } = await show();
    expect(asked).toEqual([]);
  });

  it('shows the last recovery check, and repeats it on request', async () => {
    const blocked = {
      outcome: 'blocked',
      obstacle: 'A rule denies <b>it</b>.',
    };
    await show({
      recoveryCheck: method => ({
        asOf: NOW,
        check: {
          checkedAt: NOW,
          scenarios: [
            {
              scenario: 'majority-lost',
              notChecked: ['Free nodes.'],
              ...(method === 'GET' ? blocked : { outcome: 'passed' }),
            },
          ],
        },
      }),
    });
    await screen.findByText(blocked.obstacle);
    expect(
      screen.getByRole('region', { name: 'Would the recovery work?' }),
    ).toHaveTextContent(/no promise.*Blocked.*Free nodes.*Checked at/);
    await user.click(screen.getByRole('button', { name: 'Check now' }));
    expect(await screen.findByText('No obstacle found')).toBeInTheDocument();
  });

  it('forecasts the loss of two pods, step by step', async () => {
    const { asked, container, section } = await show();
    await user.click(screen.getByRole('checkbox', { name: 'consul-1' }));
    await ask();
    expect(
      await within(section).findByText('Quorum lost.'),
    ).toBeInTheDocument();
    expect(asked).toEqual([{ type: 'lose-pods', ordinals: [1, 2] }]);
    expect(section).toHaveTextContent(/Do not delete or restart consul-0/);
    const table = within(section).getByRole('table', {
      name: 'Forecast steps',
    });
    const [, first] = within(table).getAllByRole('row');
    expect(first).toHaveTextContent(/1 of 3 alive, 2 needed.*fail or wait/);
    await expectNoViolations(container);
    await choose('a node is drained');
    expect(section).not.toHaveTextContent('Quorum lost.');
  });

  it('works by keyboard alone', async () => {
    const { asked } = await show();
    act(() => screen.getByRole('tab', { selected: true }).focus());
    await user.tab();
    expect(document.activeElement).toHaveAccessibleName(/^What if/);
    await user.keyboard('{Enter}{End}{ArrowUp}{Enter}');
    await user.tab();
    await user.keyboard('{Control>}a{/Control}{Backspace}1{Enter}');
    expect(await screen.findByText(/\. Unknown\.$/)).toBeVisible();
    expect(asked).toEqual([{ type: 'scale', replicas: 1 }]);
  });

  it('rejects a replica count that the backend would refuse', async () => {
    await show();
    await choose('the app is scaled');
    const size = screen.getByRole('spinbutton', { name: 'Replicas' });
    await user.clear(size);
    await user.type(size, '101');
    expect(size).toBeInvalid();
    expect(
      screen.getByRole('button', { name: 'Run the forecast' }),
    ).toBeDisabled();
  });

  it('names what is not known', async () => {
    const { section } = await show();
    await choose('pods are deleted');
    await user.click(screen.getByRole('checkbox', { name: 'consul-1' }));
    await ask();
    expect(
      await within(section).findByText(/\. Unknown\.$/),
    ).toBeInTheDocument();
    expect(section).toHaveTextContent(
      /assumes the worst case.*whether servers leave Consul/,
    );
  });

  it('shows loading and errors, and retries on request', async () => {
    const { backend, container, section } = await show({
      forecastFailure: { status: 500, name: 'Error', message: 'out of memory' },
    });
    await ask();
    expect(await within(section).findByRole('alert')).toHaveTextContent(
      'The forecast failed: out of memory',
    );
    backend.forecastFailure = undefined;
    await user.click(screen.getByRole('button', { name: 'Try again' }));
    expect(
      await within(section).findByText('Stays available.'),
    ).toBeInTheDocument();
    backend.isSilent = true;
    await choose('all pods are replaced');
    await ask();
    expect(
      await screen.findByRole('status', { name: 'Running the forecast' }),
    ).toBeInTheDocument();
    expect(section).not.toHaveTextContent('Stays available.');
    await expectNoViolations(container);
  });

  it('reloads when the app changes, and keeps the last forecast if that fails', async () => {
    const { asked, backend, section, view } = await show();
    await ask();
    await within(section).findByText('Stays available.');
    backend.forecastFailure = { status: 503, name: 'Error', message: 'down' };
    const changed = structuredClone(view);
    changed.revision = 2;
    changed.set.replicas = 4;
    await backend.streamOpened();
    await act(async () =>
      backend.send({ type: 'view', revision: 2, view: changed }),
    );
    expect(await within(section).findByRole('alert')).toHaveTextContent(
      /could not be refreshed: down\. Showing the forecast from/,
    );
    expect(section).toHaveTextContent('Stays available.');
    expect(asked).toHaveLength(2);
  });

  it('lists the nodes in the order in which to drain them', async () => {
    const inputs = loadFixture('consul-no-volume');
    const { container, section } = await show({
      drainOrder: { ...drainOrder(inputs), otherNodes: 2, asOf: NOW },
    });
    await user.click(screen.getByRole('button', { name: /node drain order/ }));
    const table = await within(section).findByRole('table', {
      name: 'Node drain order',
    });
    const rows = within(table).getAllByRole('row').slice(1);
    expect(rows).toHaveLength(3);
    expect(rows[2]).toHaveTextContent(
      /^3node-3, zone zone-3consul-0 \(runs the leader/,
    );
    expect(section).toHaveTextContent('2 other nodes run no pod of this app');
    await expectNoViolations(container);
  });

  it('shows hostile text as text', async () => {
    await show({
      forecast: question => ({
        ...recorded(question),
        sentence: '<img src=x onerror=alert(1)> \u202Egnp.exe',
      }),
    });
    await ask();
    expect(
      await screen.findByText(/<img src=x onerror=alert\(1\)> ⟨U\+202E⟩gnp/),
    ).toBeInTheDocument();
    expect(document.querySelector('img[src="x"]')).toBeNull();
  });
});
