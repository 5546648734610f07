import { act, screen } from '@testing-library/react';
import { http, HttpResponse } from 'msw';
import { consulView } from '../../__testUtils__/appView';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { NOW } from '../../__testUtils__/now';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { AppBoard } from './AppBoard';

describe('LiveAge', () => {
  const server = mockServer();

  async function showBoard() {
    renderWithBackend(<AppBoard app={consulView(3).ref} />);
    await screen.findByRole('table', { name: 'Replicas of consul' });
  }

  it('marks the data as old although heartbeats continue', async () => {
    const backend = new FakeBackend([consulView(3)]);
    server.use(...backend.handlers);
    await showBoard();
    await backend.streamOpened();
    expect(screen.getByText('· live')).toBeInTheDocument();
    const sentAt = new Date(Date.parse(NOW) + 90_000).toISOString();
    const heartbeat = { type: 'heartbeat' as const, revision: 1, asOf: NOW };
    await act(async () => backend.send({ ...heartbeat, sentAt }));
    expect(
      await screen.findByText(/^data from 1 min ago, no newer/),
    ).toBeInTheDocument();
    expect(screen.queryByText('· live')).not.toBeInTheDocument();
    await act(async () => backend.send({ ...heartbeat, asOf: sentAt, sentAt }));
    expect(await screen.findByText('· live')).toBeInTheDocument();
  });

  it('polls if too many streams are open, and says so', async () => {
    const backend = new FakeBackend([consulView(3)]);
    server.use(
      http.get('*/apps/:cluster/:namespace/:name/events', () =>
        HttpResponse.json(
          {
            error: {
              name: 'TooManyOpenError',
              message: '256 event streams are open under your name.',
            },
            response: { statusCode: 429 },
          },
          { status: 429 },
        ),
      ),
      ...backend.handlers,
    );
    await showBoard();
    expect(
      await screen.findByText(/polling every 5 s: 256 event streams are open/),
    ).toBeInTheDocument();
  });
});
