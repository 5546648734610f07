import { LostAppView } from '@stateful-apps/backstage-plugin-common';
import { fireEvent, screen } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { AppBoard } from '../app/AppBoard';
import { EntityStateful } from '../entity/EntityStateful';
import { StatefulCard } from '../entity/StatefulCard';
import { DeletedSets } from './DeletedSets';

const set = {
  name: 'night',
  contents: [{ name: 'content', claim: 'data-consul-0' }],
  isRecorded: true as const,
  command: 'kubectl apply -f -',
};
const lost: LostAppView = {
  ref: { cluster: 'east', namespace: 'course', name: 'consul' },
  reason: 'unlisted',
  retained: { items: [set] },
  backups: [{ id: 'newest', createdAt: '2026-11-22T09:00:00Z' }],
  unknown: [],
};

describe('an app of a lost cluster', () => {
  const server = mockServer();

  function show(element: JSX.Element, app = lost, status = 404) {
    const backend = new FakeBackend([]);
    backend.list = { ...backend.list, lost: [app] };
    server.use(
      http.get('*/leftover-claims', () =>
        HttpResponse.json({ items: [], problems: [], lost: [app] }),
      ),
      http.get('*/apps/east/course/consul', () =>
        HttpResponse.json({ error: { message: 'No app.' } }, { status }),
      ),
      ...backend.handlers,
    );
    renderWithBackend(element, { entity: consulEntity });
  }

  it.each([404, 403, 503])(
    'shows its import for the new cluster, and its backups, after a %d',
    async status => {
      show(<AppBoard app={lost.ref} hasOtherClusters />, lost, status);
      fireEvent.click(await screen.findByText('Show import'));
      expect(screen.getByText(set.command)).toBeInTheDocument();
      expect(document.body).toHaveTextContent('context of the new cluster');
      expect(document.body).toHaveTextContent('the storage was not checked');
      expect(document.body).not.toHaveTextContent(
        /context of cluster east|was deleted|no longer exists/,
      );
      expect(screen.getByText('newest')).toBeInTheDocument();
    },
  );

  it.each([
    ['the tab', <EntityStateful />, /on another cluster/],
    ['the card', <StatefulCard />, /on another cluster/],
    ['the fleet page', <DeletedSets filter={{}} />, /course\/consul/],
  ])('has a link on %s', async (_, element, name) => {
    show(element);
    expect(await screen.findByRole('link', { name })).toHaveAttribute(
      'href',
      expect.stringContaining('east/course/consul'),
    );
  });

  it('offers the restore beside the last status while the cluster is unreachable', async () => {
    const view = consulView(3);
    const backend = new FakeBackend([
      {
        ...view,
        notLive: [
          { resource: 'statefulsets', state: 'stale', since: view.asOf },
        ],
      },
    ]);
    backend.leftovers.lost = [{ ...lost, reason: 'unreachable' }];
    server.use(...backend.handlers);
    renderWithBackend(<AppBoard app={view.ref} />, { entity: consulEntity });
    fireEvent.click(await screen.findByText(/if its cluster is lost/));
    expect(screen.getByText('Show import')).toBeInTheDocument();
  });

  it('does not say that it has no copy while that is unknown', async () => {
    show(<AppBoard app={lost.ref} />, {
      ...lost,
      retained: undefined,
      backups: [],
      unknown: ['backups'],
    });
    await screen.findByText(/could not be checked, and may remain: backups/);
    expect(document.body).not.toHaveTextContent('knows of no');
  });
});
