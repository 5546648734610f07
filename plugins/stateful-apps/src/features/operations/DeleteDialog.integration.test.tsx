import { screen, waitFor } from '@testing-library/react';
import { userEvent } from '@testing-library/user-event';
import { http, HttpResponse } from 'msw';
import { useLocation } from 'react-router-dom';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { DeleteDialog } from './DeleteDialog';

const server = mockServer();

const Location = () => <p>At {useLocation().pathname}</p>;

it('names the cluster, counts the kept PVCs afterwards, and ends on the page of the app', async () => {
  const changes = [
    ['deleted', 'StatefulSet', 'web'],
    ['kept', 'Secret', 'key'],
    ['kept', 'PersistentVolumeClaim', 'www-web-0'],
    ['kept', 'PersistentVolumeClaim', 'www-web-1'],
  ].map(([change, kind, name]) => ({ change, object: { kind, name } }));
  server.use(http.all('*', () => HttpResponse.json({ changes })));
  const app = { cluster: 'prod', namespace: 'shop', name: 'web' };
  renderWithBackend(
    <>
      <DeleteDialog app={app} onClose={() => {}} />
      <Location />
    </>,
  );
  await screen.findByText('Destroyed');
  await userEvent.click(screen.getByRole('button', { name: 'Close' }));
  expect(screen.getByText('At /')).toBeInTheDocument();
  expect(screen.getByText('shop/web on prod')).toBeVisible();
  await userEvent.type(screen.getByLabelText('Type web to confirm'), 'web');
  await userEvent.click(screen.getByRole('button', { name: 'Delete web' }));
  expect(await screen.findByText('Deleted; 2 PVCs kept.')).toBeVisible();
  await userEvent.click(screen.getByRole('button', { name: 'Close' }));
  await screen.findByText('At /stateful-apps/prod/shop/web');
});

it('lists the backups and volumes that outlast the PVCs', async () => {
  const remains = {
    claims: [],
    volumes: ['pv-0'],
    secrets: [],
    pods: [],
    snapshots: [],
    backups: [{ id: 'a', createdAt: '2026-11-22T09:00:00Z' }],
    unknown: ['snapshots'],
  };
  server.use(http.all('*', () => HttpResponse.json({ changes: [], remains })));
  const app = { cluster: 'prod', namespace: 'shop', name: 'web' };
  renderWithBackend(<DeleteDialog app={app} onClose={() => {}} />);
  expect(await screen.findByRole('list', { name: 'Kept' })).toHaveTextContent(
    /^PersistentVolume pv-0.*1 backup.*may remain: VolumeSnapshots/,
  );
});

it.each([undefined, 'Deleting web destroys all its data.'])(
  'accepts only a loss that it shows: %s',
  async loss => {
    const deletions = [];
    server.use(
      http.all('*', async ({ request }) => {
        const { deleteData } = await request.json();
        if (!request.url.includes('dryRun=true')) deletions.push(deleteData);
        else if (loss && !deleteData) return HttpResponse.error();
        return HttpResponse.json({ changes: [], loss });
      }),
    );
    const app = { cluster: 'prod', namespace: 'shop', name: 'web' };
    renderWithBackend(<DeleteDialog app={app} onClose={() => {}} />);
    await screen.findByRole('alert');
    await userEvent.type(screen.getByLabelText('Type web to confirm'), 'web');
    await userEvent.click(screen.getByRole('button', { name: 'Delete web' }));
    await screen.findByText(/^Deleted/);
    expect(deletions).toEqual([loss !== undefined]);
  },
);

it('closes once a deletion whose response was lost has taken effect', async () => {
  server.use(
    http.all('*', ({ request: { method, url } }) => {
      if (url.includes('dryRun=true'))
        return HttpResponse.json({ changes: [] });
      return method === 'GET'
        ? HttpResponse.json({}, { status: 404 })
        : HttpResponse.error();
    }),
  );
  const onClose = jest.fn();
  const app = { cluster: 'prod', namespace: 'shop', name: 'web' };
  renderWithBackend(<DeleteDialog app={app} onClose={onClose} />);
  await screen.findByRole('alert');
  await userEvent.type(screen.getByLabelText('Type web to confirm'), 'web');
  await userEvent.click(screen.getByRole('button', { name: 'Delete web' }));
  await screen.findByText(/^The outcome is unknown/);
  await waitFor(() => expect(onClose).toHaveBeenCalled());
});
