import { screen } from '@testing-library/react';
import { consulView } from '../../__testUtils__/appView';
import { consulEntity } from '../../__testUtils__/entity';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { EntityStateful } from '../entity/EntityStateful';

const server = mockServer();

it.each([
  [['failed'], '1 of 1 client agents has failed'],
  [['failed', 'failed', 'alive', 'left'], '2 of 3 client agents have failed'],
  [['alive', 'left'], undefined],
])('shows the clients %j on Overview as: %s', async (states, text) => {
  const otherMembers = [
    { name: 'former', role: 'server', gossip: 'failed' },
    ...states.map((gossip, at) => ({ name: `c${at}`, role: 'client', gossip })),
  ];
  server.use(...new FakeBackend([consulView(3, { otherMembers })]).handlers);
  renderWithBackend(<EntityStateful />, { entity: consulEntity });
  await screen.findByRole('table', { name: 'Replicas of consul' });
  expect(screen.queryByText(/client agents/)?.textContent.split('.')[0]).toBe(
    text,
  );
});
