import { AppView } from '@stateful-apps/backstage-plugin-common';
import { act, screen, within } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { appView, consulView } from '../../__testUtils__/appView';
import { consulEntity, entity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { consulQuorumLost, webPartial } from '../../__testUtils__/scenes';
import { detailsOf, openTab } from '../../__testUtils__/subTabs';
import { EntityStateful } from './EntityStateful';

describe('EntityStateful', () => {
  const server = mockServer();

  function show(
    views: AppView[],
    options: Partial<FakeBackend> = {},
    of = consulEntity,
  ) {
    const backend = Object.assign(new FakeBackend(views), options);
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<EntityStateful />, { entity: of });
    return { backend, container };
  }

  const board = () => screen.findByRole('table', { name: /Replicas of/ });

  function row(name: string) {
    return screen.getByRole('row', { name: new RegExp(`^${name}`) });
  }

  it('shows a skeleton while it loads', async () => {
    const { container } = show([consulView(3)], { isSilent: true });
    expect(
      await screen.findByRole('status', { name: 'Loading the stateful apps' }),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('shows each replica with its pod, node, DNS name, volumes and member', async () => {
    const { container } = show([consulView(3)]);
    const table = await board();
    expect(
      within(table)
        .getAllByRole('columnheader')
        .map(({ textContent }) => textContent),
    ).toEqual([
      'Replica',
      'consul-0Healthy',
      'consul-1Healthy',
      'consul-2Healthy',
    ]);
    const cells = within(row('Member')).getAllByRole('cell');
    expect(cells[0]).toHaveTextContent('leader, voter');
    expect(cells[1]).toHaveTextContent('follower, voter');

    expect(row('Pod')).toHaveTextContent('Running, ready');
    expect(row('Node')).toHaveTextContent('node-2');
    expect(row('Volumes')).toHaveTextContent(/data-consul-0.*1 GiB.*30% used/);
    expect(screen.getByText('Can lose 1 more server.')).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it("shows a replica's details", async () => {
    show([consulView(3)]);
    await board();
    const details = await detailsOf('consul-1');
    expect(details).toContain('index 812 · term 9');
    expect(details).toContain('consul-1.consul.course.svc');
    expect(details).toContain('310 MiB of 1 GiB used');
    expect(details).toContain('Seen alive by3 of 3');
  });

  it("shows the servers' settings", async () => {
    const { container } = show([consulView(3)]);
    await board();
    await openTab('Config');
    const settings = await screen.findByRole('table', { name: 'Settings' });
    expect(
      within(settings).getByRole('row', {
        name: 'data-dir /consul/data arguments',
      }),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('shows the problem and its evidence', async () => {
    const { container } = show([consulQuorumLost()]);
    await board();
    expect(screen.getAllByText(/Quorum lost/)[0]).toBeInTheDocument();
    expect(row('Volumes')).toHaveTextContent('lost if the container restarts');
    await openTab('Raft');
    const others = await screen.findByRole('table', { name: 'Other members' });
    expect(
      within(others).getByRole('row', { name: /consul-old/ }),
    ).toHaveTextContent('failed');

    await userEvent.click(screen.getByRole('button', { name: 'Evidence (4)' }));
    expect(
      screen.getByRole('cell', { name: 'GET /v1/status/leader' }),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('says what could not be read, and why', async () => {
    const { container } = show([webPartial()]);
    await board();
    expect(
      screen.getByText('Permission denied: cannot list persistentvolumes'),
    ).toBeInTheDocument();
    expect(row('Page')).toHaveTextContent('HTTP 200');
    await openTab('Volumes');
    expect(
      await screen.findByRole('table', { name: 'Leftover PVCs' }),
    ).toHaveTextContent('data-web-2');
    await expectNoViolations(container);
  });

  it('does not warn of resources that are still loading', async () => {
    const view = appView(1, {
      verdict: {
        state: 'unknown',
        reason: 'StillLoading',
        sentence: 'Not known yet: persistentvolumeclaims are still being read.',
        evidence: [],
      },
      notLive: [
        { resource: 'persistentvolumeclaims', state: 'loading', since: NOW },
      ],
    });
    show([view]);
    await board();
    expect(
      screen.getByText('Some resources are still loading'),
    ).toBeInTheDocument();
    expect(
      screen.getByText('persistentvolumeclaims still loading'),
    ).toBeInTheDocument();
    expect(
      screen.getByRole('link', { name: /^StillLoading/ }).parentElement,
    ).toHaveTextContent(/^Unknown/);
    expect(screen.queryByRole('alert')).not.toBeInTheDocument();
  });

  it('shows the next step, its remaining time and its command', async () => {
    const later = (seconds: number) =>
      new Date(Date.parse(NOW) + seconds * 1000).toISOString();
    const view = consulView(3);
    const healing = {
      ...view.verdict,
      state: 'healing' as const,
      reason: 'Healing' as const,
      sentence: 'consul-1 is joining.',
    };
    const next = {
      since: later(-40),
      by: later(12_600),
      sentence: 'It joins.',
    };
    const { backend } = show([{ ...view, verdict: { ...healing, next } }]);
    await board();
    expect(screen.getByText(/It joins\./)).toBeInTheDocument();
    expect(screen.getByRole('timer')).toHaveTextContent(/^about 3 h left$/);

    const command = 'kubectl get pods';
    const person = { ...healing, next: { sentence: 'Look.', command } };
    await backend.streamOpened();
    await act(async () =>
      backend.send({
        type: 'view',
        revision: 2,
        view: { ...view, revision: 2, verdict: person },
      }),
    );
    expect(await screen.findByText(command)).toBeInTheDocument();
    expect(screen.queryByRole('timer')).not.toBeInTheDocument();
  });

  it('updates in place when the stream sends a change', async () => {
    const { backend } = show([consulView(3)]);
    await board();
    const header = screen.getByRole('columnheader', { name: /consul-1/ });
    await backend.streamOpened();
    expect(backend.streamsAsked[0]).toMatch(/consul\/events\?after=1$/);

    const view = consulView(3, { revision: 2 });
    view.identities[1] = {
      ...view.identities[1],
      state: 'healing',
      sentence: 'consul-1 is coming back.',
      pod: undefined,
    };
    await act(async () => backend.send({ type: 'view', revision: 2, view }));
    expect(
      await screen.findByText('consul-1 is coming back.'),
    ).toBeInTheDocument();
    expect(header).toBeInTheDocument();
    expect(header).toHaveTextContent('Healing· missing');
    expect(row('Pod')).toHaveTextContent('No pod');
  });

  it('keeps the board after a lost connection, and shows its age', async () => {
    const { backend } = show([consulView(3)]);
    await board();
    await backend.streamOpened();
    backend.failure = {
      status: 503,
      name: 'ServiceUnavailableError',
      message: 'down',
    };
    await act(async () => backend.hangUp());
    expect(
      await screen.findByText(/last seen .* ago, reconnecting/),
    ).toBeInTheDocument();
    expect(
      screen.getByRole('columnheader', { name: /consul-2/ }),
    ).toBeInTheDocument();
  });

  it('hides the status of an app that is gone, and keeps its last board', async () => {
    const { backend, container } = show([consulView(3)]);
    await board();
    await backend.streamOpened();
    // The page reloads a missing app, and must not find it again.
    backend.views.length = 0;
    await act(async () =>
      backend.send({ type: 'gone', revision: 2, reason: 'It was deleted.' }),
    );
    expect(
      await screen.findByText('consul no longer exists'),
    ).toBeInTheDocument();
    expect(container).not.toHaveTextContent(/Healthy|Actions/);
    await userEvent.click(screen.getByText('Show its last known state'));
    expect(await board()).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('shows more than six replicas as rows, and sorts them', async () => {
    // jsdom has no layout, so mock the heights of the window and the rows.
    jest.spyOn(Element.prototype, 'clientHeight', 'get').mockReturnValue(600);
    jest
      .spyOn(HTMLElement.prototype, 'offsetHeight', 'get')
      .mockReturnValue(150);
    const view = appView(50);
    view.identities[12] = {
      ...view.identities[12],
      state: 'needs-person',
      sentence: 'store-12 has lost its claim.',
    };
    const { backend, container } = show([view]);
    const table = await board();
    expect(table).toHaveAttribute('aria-rowcount', '51');
    const names = () =>
      within(table)
        .getAllByRole('rowheader')
        .map(({ textContent }) => /store-\d+/.exec(textContent ?? '')?.[0]);
    expect(names().slice(0, 2)).toEqual(['store-12', 'store-0']);
    expect(names().length).toBeLessThan(20);
    expect(
      screen.getByText(/^49 of 50 replicas are healthy/),
    ).toBeInTheDocument();

    await backend.streamOpened();
    await act(async () =>
      backend.send({
        type: 'view',
        revision: 2,
        view: { ...appView(50), revision: 2 },
      }),
    );
    await screen.findByText(/^50 of 50 replicas are healthy/);
    expect(names().slice(0, 2)).toEqual(['store-12', 'store-0']);

    await userEvent.click(screen.getByRole('button', { name: 'Replica' }));
    expect(names().slice(0, 2)).toEqual(['store-0', 'store-1']);
    await userEvent.click(screen.getByRole('button', { name: 'Replica' }));
    expect(names()[0]).toBe('store-49');
    await expectNoViolations(container);
    jest.restoreAllMocks();
  });

  it('shows the source of a value', async () => {
    show([consulView(3)]);
    await board();
    await userEvent.hover(within(row('Pod')).getAllByText('Running, ready')[0]);
    const tooltip = await screen.findByRole('tooltip');
    expect(tooltip).toHaveTextContent('Pod/consul-0 status.phase');
    expect(tooltip).toHaveTextContent(/read .*\d/);
  });

  it('is one tab stop, with arrow keys between its values', async () => {
    const view = consulView(3);
    view.identities[1].pod!.restarts = 2;
    show([view]);
    const table = await board();
    expect(table.querySelectorAll('[tabindex="0"][data-fact]')).toHaveLength(1);
    while (!document.activeElement?.hasAttribute('data-fact')) {
      await userEvent.tab();
    }
    expect(document.activeElement).toHaveTextContent('leader, voter');
    await userEvent.keyboard('{ArrowRight}{ArrowDown}');
    expect(document.activeElement).toHaveTextContent('data-consul-1');
    await userEvent.keyboard('{ArrowDown>4/}');
    const [, second] = within(row('Pod')).getAllByRole('cell');
    expect(second).toContainElement(document.activeElement as HTMLElement);
    expect(document.activeElement).toHaveTextContent('2 restarts');
    await userEvent.keyboard('{ArrowDown}');
    expect(document.activeElement).toHaveTextContent('node-2');
    await userEvent.keyboard('{ArrowUp}{ArrowLeft}');
    expect(within(row('Pod')).getAllByRole('cell')[0]).toContainElement(
      document.activeElement as HTMLElement,
    );
    expect(table.querySelectorAll('[tabindex="0"][data-fact]')).toHaveLength(1);
  });

  it('lists several apps with the worst selected', async () => {
    show([appView(2), consulQuorumLost()]);
    expect(
      await screen.findByRole('navigation', { name: /2 stateful apps/ }),
    ).toBeInTheDocument();
    expect(await board()).toHaveAccessibleName('Replicas of consul');
    expect(screen.getByRole('link', { current: true })).toHaveTextContent(
      'consul',
    );
  });

  it('selects the app that the URL names', async () => {
    const backend = new FakeBackend([appView(2), consulQuorumLost()]);
    server.use(...backend.handlers);
    renderWithBackend(<EntityStateful />, {
      entity: consulEntity,
      path: '/?app=practice%2Fcourse%2Fstore',
    });
    expect(
      await screen.findByRole('table', { name: 'Replicas of store' }),
    ).toBeInTheDocument();
  });

  it('shows the annotation to add to an entity without one', async () => {
    const { container } = show([], {}, entity());
    expect(
      await screen.findByText('consul is not linked to a StatefulSet'),
    ).toBeInTheDocument();
    expect(
      await screen.findByText(/stateful-apps\.io\/statefulset/),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('reports an invalid annotation even if another annotation finds an app', async () => {
    const views = [consulView(3)];
    const { list } = new FakeBackend(views, { problems: ['It is malformed.'] });
    const { container } = show(views, { list });
    await board();
    expect(screen.getByText('It is malformed.')).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('says what was looked for when nothing was found', async () => {
    const backend = new FakeBackend([], {
      problems: [
        'The annotation of component:default/consul has no namespace.',
      ],
      clusters: [
        {
          name: 'east',
          state: 'failed',
          message: 'it does not answer',
          notLive: [],
        },
      ],
    });
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<EntityStateful />, {
      entity: entity({
        'stateful-apps.io/statefulset': 'course/consul',
        'backstage.io/kubernetes-id': 'consul',
      }),
    });
    expect(
      await screen.findByText('No StatefulSet found for consul'),
    ).toBeInTheDocument();
    expect(screen.getByText(/has no namespace/)).toBeInTheDocument();
    expect(screen.getByText(/east .*it does not answer/)).toBeInTheDocument();
    expect(
      screen.getByRole('link', { name: 'Kubernetes tab' }),
    ).toHaveAttribute('href', '/catalog/default/component/consul/kubernetes');
    await expectNoViolations(container);
  });

  it('names the permission that is missing', async () => {
    const { container } = show([consulView(3)], {
      failure: { status: 403, name: 'NotAllowedError', message: 'denied' },
    });
    expect(
      await screen.findByText(/permission stateful-apps\.app\.read/),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('says what failed, why and what to do', async () => {
    const { container } = show([consulView(3)], {
      failure: {
        status: 500,
        name: 'Error',
        message: 'the database is locked',
      },
    });
    expect(await screen.findByRole('alert')).toHaveTextContent(
      /could not be loaded.*Search its log.*the database is locked/,
    );
    await expectNoViolations(container);
  });

  it('shows hostile text as text', async () => {
    const view = appView(1);
    view.verdict = {
      ...view.verdict,
      state: 'unknown',
      sentence: '<img src=x onerror=alert(1)> \u202Egnp.exe',
    };
    show([view]);
    await board();
    expect(
      screen.getByText(/<img src=x onerror=alert\(1\)> ⟨U\+202E⟩gnp\.exe/),
    ).toBeInTheDocument();
    expect(document.querySelector('img[src="x"]')).toBeNull();
  });
});
