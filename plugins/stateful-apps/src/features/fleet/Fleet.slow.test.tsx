import { AppListView, AppView } from '@stateful-apps/backstage-plugin-common';
import { summarizeApp } from '@stateful-apps/backstage-plugin-common/internal';
import { act, screen, waitFor, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { appList } from '../../__testUtils__/appList';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { namedApp } from '../../__testUtils__/namedApp';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { allScenes } from '../../__testUtils__/scenes';
import { Fleet } from './Fleet';

describe('Fleet', () => {
  const server = mockServer();

  function show(more: Partial<AppListView> = {}, path = '/stateful-apps') {
    const backend = new FakeBackend(allScenes(), more);
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<Fleet />, { path });
    return { backend, container };
  }

  const table = () => screen.findByRole('table', { name: 'Stateful apps' });

  function names() {
    return screen
      .getAllByRole('rowheader')
      .map(it => it.querySelector('a').textContent);
  }

  function row(name: string) {
    return screen
      .getByRole('rowheader', { name: it => it.startsWith(`${name} `) })
      .closest<HTMLTableRowElement>('tr')!;
  }

  it('shows every app, worst first, with replica states as text for screen readers', async () => {
    const { container } = show();
    await table();
    expect(names()[0]).toBe('consul');
    expect(row('consul')).toHaveTextContent('Action required');
    expect(
      within(row('consul')).getByRole('img', {
        name: '0 healing, 1 action required, 2 action required',
      }),
    ).toBeInTheDocument();
    expect(row('consul-large')).toHaveTextContent('9');
    expect(row('consul-large')).toHaveTextContent('survives pod deletion');
    expect(
      within(row('consul')).getByRole('rowheader').querySelector('a'),
    ).toHaveAttribute(
      'href',
      '/catalog/default/component/consul/stateful?app=practice%2Fcourse%2Fconsul',
    );
    expect(
      screen.getByRole('button', { name: 'Action required 1' }),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('does not count apps that are filling up under No failure found', async () => {
    const counts = { healthy: 7, healing: 0, unknown: 0, 'needs-person': 0 };
    show({ counts, filling: 2 });
    expect(
      await screen.findByRole('button', {
        name: 'Filling up 2 · No failure found 5',
      }),
    ).toBeInTheDocument();
  });

  it.each([
    ['Protection failing 1', 'protection', 'failing'],
    ['Not protected 10', 'protection', 'failing,unprotected,local,unknown'],
    ['Test failed 1', 'restoreTest', 'failed'],
    ['Untested 5', 'restoreTest', 'never,not-tested'],
  ])('filters by the count %s', async (name, filter, states) => {
    const { backend } = show({
      protection: {
        failing: 1,
        unprotected: 2,
        local: 3,
        unknown: 4,
        protected: 5,
        'no-data': 6,
      },
      restoreTests: {
        failed: 1,
        never: 2,
        'not-tested': 3,
        readable: 4,
        passed: 5,
      },
    });
    const count = await screen.findByRole('button', { name });
    await userEvent.click(count);
    await waitFor(() =>
      expect(backend.listsAsked.at(-1)!.getAll(filter).join()).toBe(states),
    );
    expect(count).toHaveAttribute('aria-pressed', 'true');
    expect(screen.queryByLabelText('My apps')).toBeNull();
  });

  it.each([
    ['cluster', 'Cluster', 'practice'],
    ['namespace', 'Namespace', 'course'],
    ['kind', 'Kind', 'Consul'],
    ['canLose', 'Failure tolerance', '9'],
  ])(
    'adds the column for a URL that sorts by %s',
    async (sort, label, value) => {
      const { backend } = show({}, `/stateful-apps?sort=${sort}&order=desc`);
      const header = (await table()).querySelector('[aria-sort=descending]');
      expect(backend.listsAsked[0].get('sort')).toBe(sort);
      expect(header).toHaveTextContent(label);
      expect(row('consul-large').cells[header.cellIndex]).toHaveTextContent(
        value,
      );
    },
  );

  it('shows the filters of a URL, also after the last one is cleared', async () => {
    const { container } = show({}, '/stateful-apps?mine=true');
    await table();
    expect(screen.getByText('Filters (1)')).toBeVisible();
    await expectNoViolations(container);
    const filter = screen.getByLabelText('My apps');
    expect(filter).toBeChecked();
    await userEvent.click(filter);
    await table();
    expect(filter).not.toBeChecked();
    expect(filter).toHaveFocus();
  });

  it('reads the filters from the URL, and writes changes back', async () => {
    const { backend } = show({}, '/stateful-apps?kind=consul&state=healthy');
    await table();
    expect(Object.fromEntries(backend.listsAsked[0])).toEqual({
      kind: 'consul',
      state: 'healthy',
      limit: '50',
    });
    await userEvent.type(
      screen.getByRole('textbox', { name: 'Search' }),
      'large',
    );
    await waitFor(() =>
      expect(Object.fromEntries(backend.listsAsked.at(-1)!)).toEqual({
        kind: 'consul',
        state: 'healthy',
        search: 'large',
        limit: '50',
      }),
    );
    await userEvent.click(screen.getByRole('button', { name: /^No failure/ }));
    await waitFor(() =>
      expect(backend.listsAsked.at(-1)!.has('state')).toBe(false),
    );
  });

  it('reports unknown filter values in the URL, and removes them', async () => {
    const { backend, container } = show(
      {},
      '/stateful-apps?state=nonsense&kind=foo&cluster=practice',
    );
    await table();
    expect(screen.getByText(/kind=foo, state=nonsense/)).toBeInTheDocument();
    expect(Object.fromEntries(backend.listsAsked[0])).toEqual({
      cluster: 'practice',
      limit: '50',
    });
    await expectNoViolations(container);
    await userEvent.click(
      screen.getByRole('button', { name: 'Remove from the URL' }),
    );
    await waitFor(() =>
      expect(screen.queryByText(/nonsense/)).not.toBeInTheDocument(),
    );
    expect(backend.listsAsked.at(-1)!.get('cluster')).toBe('practice');
  });

  it('updates rows in place, and sorts again on request', async () => {
    const { backend } = show();
    await table();
    await backend.streamOpened();
    const before = names();
    const view = namedApp('single', {
      verdict: {
        state: 'needs-person',
        reason: 'AllLost',
        sentence: 'single-0 lost its data.',
        evidence: [],
      },
    });
    await act(async () =>
      backend.send({
        type: 'changes',
        revision: 2,
        asOf: NOW,
        changed: [summarizeApp(view)],
        removed: [],
      }),
    );
    expect(
      await screen.findByText('single-0 lost its data.'),
    ).toBeInTheDocument();
    expect(names()).toEqual(before);
    // The stream's entity refs do not come from the catalog, so they are
    // ignored.
    expect(row('single').querySelector('a').href).toMatch(
      /practice\/course\/single$/,
    );
    expect(
      screen.getByRole('button', { name: 'Action required 2' }),
    ).toBeInTheDocument();

    backend.list = new FakeBackend([...allScenes().slice(0, 5), view]).list;
    await userEvent.click(screen.getByRole('button', { name: /sort again/ }));
    await waitFor(() =>
      expect(names().slice(0, 2)).toEqual(['consul', 'single']),
    );
  });

  it('filters by a namespace that no loaded row has', async () => {
    const { backend } = show();
    await table();
    await userEvent.click(screen.getByRole('button', { name: 'Filters' }));
    const field = screen.getByRole('combobox', { name: 'Namespace' });
    await userEvent.type(field, 'far-away{Enter}');
    await waitFor(() =>
      expect(backend.listsAsked.at(-1)!.get('namespace')).toBe('far-away'),
    );
    await userEvent.clear(field);
    await waitFor(() =>
      expect(backend.listsAsked.at(-1)!.has('namespace')).toBe(false),
    );
  });

  it('removes a row that no longer matches the status filter', async () => {
    const { backend } = show({}, '/stateful-apps?state=healthy');
    await table();
    await backend.streamOpened();
    const verdict = {
      state: 'needs-person' as const,
      reason: 'AllLost' as const,
      sentence: 'It lost its data.',
      evidence: [],
    };
    expect(names()).toContain('single');
    await act(async () =>
      backend.send({
        type: 'changes',
        revision: 2,
        asOf: NOW,
        changed: [summarizeApp(namedApp('single', { verdict }))],
        removed: [],
      }),
    );
    await waitFor(() => expect(names()).not.toContain('single'));
  });

  it('appends a new app', async () => {
    const { backend } = show();
    await table();
    await backend.streamOpened();
    const view = namedApp('newcomer');
    backend.list = new FakeBackend([view, ...allScenes()]).list;
    await act(async () =>
      backend.send({
        type: 'changes',
        revision: 2,
        asOf: NOW,
        changed: [summarizeApp(view)],
        removed: [{ cluster: 'practice', namespace: 'course', name: 'web' }],
      }),
    );
    await waitFor(() => expect(names()).not.toContain('web'));
    await waitFor(() => expect(names()).toContain('newcomer'));
    expect(names()[0]).toBe('consul');
  });

  it('keeps changes streamed during a load, and reloads for new apps', async () => {
    const { backend } = show();
    await table();
    await backend.streamOpened();
    const tell = (revision: number, ...views: AppView[]) =>
      act(async () =>
        backend.send({
          type: 'changes',
          revision,
          asOf: NOW,
          changed: views.map(summarizeApp),
          removed: [],
        }),
      );
    const verdict = {
      state: 'needs-person' as const,
      reason: 'AllLost' as const,
      sentence: 'single-0 lost its data.',
      evidence: [],
    };
    const [first, second] = [namedApp('first-new'), namedApp('second-new')];
    const lost = namedApp('single', { verdict });
    const asked = jest.fn();
    let answer = () => {};
    const held = new Promise<void>(resolve => {
      answer = resolve;
    });
    const slow = async () => {
      asked();
      await held;
      return HttpResponse.json(appList([first, ...allScenes()]));
    };
    server.use(http.get('*/stateful-apps/apps', slow, { once: true }));

    await tell(2, first);
    await waitFor(() => expect(asked).toHaveBeenCalled());
    backend.list = appList([first, second, lost, ...allScenes().slice(0, 5)]);
    await tell(3, second, lost);
    await screen.findByText('single-0 lost its data.');
    answer();
    await waitFor(() => expect(names()).toContain('first-new'));
    expect(row('single')).toHaveTextContent('single-0 lost its data.');
    await waitFor(() => expect(names()).toContain('second-new'));
  });

  it('keeps the focus on the chosen status while its apps load', async () => {
    const { backend } = show();
    await table();
    backend.isSilent = true;
    const healthy = screen.getByRole('button', { name: /^No failure/ });
    await userEvent.click(healthy);
    await screen.findByRole('status', { name: 'Loading the stateful apps' });
    expect(healthy).toHaveFocus();
    expect(healthy).toHaveAttribute('aria-pressed', 'true');
  });

  it('shows the age of a change by the backend’s clock', async () => {
    const sentAt = new Date(Date.parse(NOW) + 5.5 * 60_000).toISOString();
    show({ sentAt });
    await table();
    await userEvent.click(screen.getByRole('button', { name: 'Filters' }));
    await userEvent.click(screen.getByRole('button', { name: /^Sort by/ }));
    await userEvent.click(screen.getByRole('option', { name: 'Changed' }));
    await screen.findByRole('table', { busy: false });
    expect(within(row('consul')).getByText('5 min')).toBeInTheDocument();
  });

  it('says what is wrong with a cluster', async () => {
    const { container } = show({
      problems: ['The Kubernetes plugin is not installed.'],
      clusters: [
        {
          name: 'east',
          state: 'partial',
          notLive: [
            {
              resource: 'nodes',
              state: 'forbidden',
              missingVerb: 'watch',
              since: NOW,
            },
          ],
        },
      ],
    });
    await table();
    expect(screen.getByText(/plugin is not installed/)).toBeInTheDocument();
    expect(
      screen.getByText(/east: some resources cannot be read/),
    ).toHaveTextContent('Permission denied: cannot watch nodes');
    await expectNoViolations(container);
  });

  it('does not warn of a cluster that is still loading', async () => {
    show({
      clusters: [
        {
          name: 'east',
          state: 'partial',
          notLive: [{ resource: 'nodes', state: 'loading', since: NOW }],
        },
      ],
    });
    await table();
    const notice = screen
      .getByText(/east: still loading/)
      .closest('.MuiAlert-root');
    expect(notice).toHaveTextContent('nodes still loading');
    expect(notice).toHaveClass('MuiAlert-outlinedInfo');
  });

  it('shows a loading state', async () => {
    const { backend, container } = show();
    backend.isSilent = true;
    expect(
      await screen.findByRole('status', { name: 'Loading the stateful apps' }),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('says what failed', async () => {
    const { backend, container } = show();
    backend.failure = { status: 500, name: 'Error', message: 'disk is full' };
    expect(await screen.findByRole('alert')).toHaveTextContent('disk is full');
    await expectNoViolations(container);
  });

  it('recovers from a failure, and keeps its rows after a later one', async () => {
    const { backend } = show();
    backend.failure = { status: 500, name: 'Error', message: 'disk is full' };
    await screen.findByRole('alert');
    backend.failure = undefined;
    await table();
    await backend.streamOpened();
    backend.failure = { status: 503, name: 'Error', message: 'restarting' };
    await act(async () => backend.hangUp());
    expect(
      await screen.findByText(/last seen .* ago, reconnecting/),
    ).toBeInTheDocument();
    expect(row('consul')).toHaveTextContent('Action required');
  });

  it('says when nothing matches, and clears the filters', async () => {
    const { backend } = show(
      { items: [], total: 0 },
      '/stateful-apps?cluster=west',
    );
    await userEvent.click(
      await screen.findByRole('button', { name: 'Clear the filters' }),
    );
    await waitFor(() =>
      expect(backend.listsAsked.at(-1)!.has('cluster')).toBe(false),
    );
  });
});
