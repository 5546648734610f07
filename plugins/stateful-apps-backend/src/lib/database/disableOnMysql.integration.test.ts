import { mockServices } from '@backstage/backend-test-utils';
import knex from 'knex';
import { FakeGateway } from '../../__testUtils__/FakeGateway';
import { startPlugin } from '../../__testUtils__/startPlugin';

jest.setTimeout(60_000);

it('starts the backend on MySQL and names the setting that enables the plugin', async () => {
  // Without connection settings, any query or migration would fail the start.
  const mysql = knex({ client: 'mysql2' });
  const gateway = new FakeGateway();
  const plugin = await startPlugin({
    gateway,
    features: [mockServices.database.factory({ knex: mysql })],
  });
  try {
    const response = await fetch(`${plugin.url}/apps`);
    expect(response.status).toBe(503);
    expect((await response.json()).error.message).toMatch(
      /MySQL.*backend\.database\.plugin\.stateful-apps/,
    );
    expect(gateway.requests).toBe(0);
  } finally {
    await plugin.stop();
  }
});
