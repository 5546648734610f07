import { AppView } from '@stateful-apps/backstage-plugin-common';
import { act, screen, waitFor } from '@testing-library/react';
import { appView, consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { expectNoViolations } from '../../__testUtils__/expectNoViolations';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { consulQuorumLost } from '../../__testUtils__/scenes';
import { StatefulCard } from './StatefulCard';

describe('StatefulCard', () => {
  const server = mockServer();

  function show(views: AppView[], options: Partial<FakeBackend> = {}) {
    const backend = Object.assign(new FakeBackend(views), options);
    server.use(...backend.handlers);
    const { container } = renderWithBackend(<StatefulCard />, {
      entity: consulEntity,
    });
    return { backend, container };
  }

  it('has a line for each app, worst first, and a link to the tab', async () => {
    const { container } = show([appView(2), consulQuorumLost()]);
    const worst = await screen.findByText(/^Quorum lost/);
    const other = screen.getByText('2 replicas are ready.');
    expect(worst.compareDocumentPosition(other)).toBe(
      Node.DOCUMENT_POSITION_FOLLOWING,
    );
    expect(
      screen.getByRole('link', { name: 'Open the Stateful tab' }),
    ).toHaveAttribute('href', '/catalog/default/component/consul/stateful');
    await expectNoViolations(container);
  });

  it('shows a loading state', async () => {
    const { container } = show([consulView(3)], { isSilent: true });
    expect(
      await screen.findByRole('status', { name: 'Loading the stateful apps' }),
    ).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('keeps loading while the backend is still discovering apps', async () => {
    const { backend } = show([]);
    const { list } = new FakeBackend([consulView(3)]);
    backend.list = { ...backend.list, loading: true };
    await waitFor(() => expect(backend.listsAsked).toHaveLength(2));
    expect(screen.getByRole('status')).toBeInTheDocument();
    expect(screen.queryByText(/No StatefulSet found/)).not.toBeInTheDocument();
    backend.list = list;
    expect(
      await screen.findByText('Tolerates 1 server failure.'),
    ).toBeInTheDocument();
  });

  it('reports that nothing was found, and which cluster was unreachable', async () => {
    const { list } = new FakeBackend([], {
      clusters: [
        { name: 'east', state: 'failed', message: 'No route.', notLive: [] },
      ],
    });
    const { container } = show([], { list });
    expect(
      await screen.findByText('No StatefulSet found for consul'),
    ).toBeInTheDocument();
    expect(screen.getByText('east: No route.')).toBeInTheDocument();
    await expectNoViolations(container);
  });

  it('reports an invalid annotation even if another annotation finds an app', async () => {
    const views = [consulView(3)];
    const { list } = new FakeBackend(views, { problems: ['It is malformed.'] });
    show(views, { list });
    await screen.findByText('Tolerates 1 server failure.');
    expect(screen.getByRole('alert')).toHaveTextContent('It is malformed.');
  });

  it('keeps its data after a lost connection, and shows its age', async () => {
    const { backend } = show([consulView(3)]);
    await backend.streamOpened();
    backend.failure = { status: 503, name: 'Error', message: 'restarting' };
    await act(async () => backend.hangUp());
    expect(
      await screen.findByText(/last seen .* ago, reconnecting/),
    ).toBeInTheDocument();
    expect(screen.getByText('Tolerates 1 server failure.')).toBeInTheDocument();
  });

  it('says what failed, and what to do', async () => {
    const { container } = show([consulView(3)], {
      failure: { status: 500, name: 'Error', message: 'disk is full' },
    });
    expect(await screen.findByRole('alert')).toHaveTextContent(
      /could not be loaded.*Search its log/,
    );
    await expectNoViolations(container);
  });
});
