import { DeletedAppView } from '@stateful-apps/backstage-plugin-common';
import { fireEvent, screen } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { consulEntity } from '../../__testUtils__/entity';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { AppBoard } from '../app/AppBoard';
import { EntityStateful } from '../entity/EntityStateful';
import { StatefulCard } from '../entity/StatefulCard';
import { DeletedApp } from './DeletedApp';

const deleted: DeletedAppView = {
  ref: { cluster: 'east', namespace: 'course', name: 'consul' },
  deletedAt: '2026-11-22T10:00:00Z',
  claims: ['data-consul-0', 'data-consul-1'],
  volumes: ['pv-2'],
  secrets: ['consul-gossip'],
  pods: ['consul-0'],
  snapshots: [],
  unknown: ['snapshots'],
  backups: [{ id: 'newest', createdAt: '2026-11-22T09:00:00Z' }],
};
const TITLE = 'course/consul on east was deleted';

describe('a deleted app', () => {
  const server = mockServer();

  function show(element: JSX.Element, items: object[] = []) {
    const backend = new FakeBackend([]);
    backend.list = { ...backend.list, deleted: [deleted] };
    server.use(
      http.get('*/leftover-claims', () =>
        HttpResponse.json({ items, problems: [], deleted }),
      ),
      http.get('*/apps/east/course/consul', () =>
        HttpResponse.json(
          { error: { name: 'NotAllowedError', message: 'Denied.' } },
          { status: 403 },
        ),
      ),
      http.get('*/timeline', () =>
        HttpResponse.json({
          asOf: deleted.deletedAt,
          items: [
            {
              at: deleted.deletedAt,
              lane: 'cluster',
              reason: 'SetDeleted',
              sentence: 'The StatefulSet was first found missing.',
              evidence: [],
            },
          ],
        }),
      ),
      ...backend.handlers,
    );
    renderWithBackend(element, { entity: consulEntity });
  }

  it('is on the card, with a link to what remains', async () => {
    show(<StatefulCard />);
    await screen.findByText(TITLE);
    expect(screen.getByRole('alert')).toHaveTextContent(
      '2 PVCs remain. 1 retained PersistentVolume remains. 1 pod still runs. 1 backup remains. These could not be checked, and may remain: VolumeSnapshots.',
    );
    expect(screen.getByRole('link', { name: /what remains/ })).toHaveAttribute(
      'href',
      expect.stringContaining('east/course/consul'),
    );
  });

  it('leads with its snapshots, its owner and its schedule', async () => {
    const app = {
      ...deleted,
      ...{ claims: [], volumes: [], backups: [], unknown: [] },
      snapshots: ['a', 'b'],
      owners: ['group:default/shop'],
      schedule: '0 3 * * *',
    };
    show(<DeletedApp app={app} />);
    await screen.findByText(/first found missing/);
    const alert = screen.getByRole('alert');
    expect(alert).toHaveTextContent('2 VolumeSnapshots remain.');
    expect(alert).not.toHaveTextContent('No remaining');
    expect(screen.getAllByRole('list')[0]).toHaveTextContent(
      /owned by group:default\/shop.*restore a snapshot.*schedule: "0 3 \* \* \*"/,
    );
  });

  it('shows the commands that import a retained set', async () => {
    const set = {
      name: 'night',
      contents: [{ name: 'content', claim: 'data-consul-0' }],
      command: 'kubectl apply',
    };
    show(<AppBoard app={deleted.ref} />, [
      { ref: deleted.ref, claims: [], warning: '', retained: { items: [set] } },
    ]);
    fireEvent.click(await screen.findByText('Show import'));
    expect(screen.getByText(set.command)).toBeInTheDocument();
  });

  it.each([
    ['the tab', <EntityStateful />],
    ['its page, also for a former owner', <AppBoard app={deleted.ref} />],
  ])('is on %s, with its remains and its timeline', async (_, element) => {
    show(element);
    await screen.findByText(TITLE);
    expect(
      screen.getByRole('list', { name: 'What remains' }),
    ).toHaveTextContent(
      /PersistentVolume pv-2.*Secret course\/consul-gossip.*Pod course\/consul-0/,
    );
    expect(screen.getByText('newest')).toBeInTheDocument();
    await screen.findByText(/first found missing/);
    expect(screen.queryByText(/No StatefulSet found/)).toBeNull();
  });
});
