import { screen } from '@testing-library/react';
import { consulEntity } from '../../__testUtils__/entity';
import { FakeBackend } from '../../__testUtils__/FakeBackend';
import { mockServer } from '../../__testUtils__/mockServer';
import { renderWithBackend } from '../../__testUtils__/renderWithBackend';
import { consulQuorumLost } from '../../__testUtils__/scenes';
import { EntityStateful } from '../entity/EntityStateful';

jest.mock('./DetailPanel', () => {
  throw new Error('Loading chunk 7 failed');
});

const server = mockServer();

it('keeps the status in view if a sub-tab cannot be downloaded', async () => {
  jest.spyOn(console, 'error').mockImplementation(() => {});
  server.use(...new FakeBackend([consulQuorumLost()]).handlers);
  renderWithBackend(<EntityStateful />, {
    entity: consulEntity,
    path: '/?tab=volumes',
  });
  await screen.findAllByText(/Loading chunk 7 failed/);
  expect(screen.getByRole('link', { name: /^QuorumLost/ })).toBeVisible();
});
