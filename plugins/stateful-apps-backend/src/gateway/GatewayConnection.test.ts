import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { GATEWAY_HEADER } from '@stateful-apps/backstage-plugin-node';
import { createServer, Server } from 'node:http';
import { AddressInfo } from 'node:net';
import { GatewayConnection } from './GatewayConnection';

function connectTo(
  server: Server,
  getPluginRequestToken = async () => ({ token: 'any' }),
): GatewayConnection {
  const { port } = server.address() as AddressInfo;
  return GatewayConnection.create({
    discovery: mockServices.discovery.mock({
      getBaseUrl: async () => `http://127.0.0.1:${port}`,
    }),
    auth: mockServices.auth.mock({
      getOwnServiceCredentials: async () => mockCredentials.service(),
      getPluginRequestToken,
    }),
  });
}

describe('GatewayConnection', () => {
  const shown: Array<string | undefined> = [];
  let server: Server;

  beforeAll(async () => {
    server = createServer(({ headers }, response) => {
      shown.push(headers.authorization);
      response.setHeader(GATEWAY_HEADER, 'v1').end('{}');
    });
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  });
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });

  it('reuses its token, and requests a new one after a failure', async () => {
    const getPluginRequestToken = jest
      .fn()
      .mockRejectedValueOnce(new Error('No key yet.'))
      .mockResolvedValueOnce({ token: 'first' })
      .mockResolvedValue({ token: 'second' });
    const connection = connectTo(server, getPluginRequestToken);
    const ask = () =>
      connection.requestJson(
        { path: ['clusters'], signal: new AbortController().signal },
        100,
      );
    await expect(ask()).rejects.toThrow('No key yet.');
    await Promise.all([ask(), ask()]);
    await ask();
    expect(shown).toEqual(Array(3).fill('Bearer first'));
  });

  it('names requestTimeout if a long upload is cut off', async () => {
    const limits = { requestTimeout: 100, connectionsCheckingInterval: 50 };
    const impatient = createServer(limits, () => {});
    await new Promise<void>(resolve =>
      impatient.listen(0, '127.0.0.1', resolve),
    );
    const ended = new Promise(resolve =>
      impatient.on('connection', socket => socket.on('close', resolve)),
    );
    async function* slowly() {
      yield Buffer.from('half of it');
      await ended;
    }
    await expect(
      connectTo(impatient).request({
        method: 'PUT',
        path: ['content'],
        content: slowly(),
        signal: new AbortController().signal,
      }),
    ).rejects.toThrow(/backend\.server\.requestTimeout/);
    impatient.close();
  });
});
