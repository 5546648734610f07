import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import {
  GATEWAY_HEADER,
  KEEP_ALIVE_HEADER,
} from '@stateful-apps/backstage-plugin-node';
import { once } from 'node:events';
import { createServer, RequestListener, Server } from 'node:http';
import { AddressInfo } from 'node:net';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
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

describe('sending content', () => {
  async function* little() {
    yield Buffer.from('state');
  }
  async function send(answer: RequestListener, content = little()) {
    const server = createServer(answer).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const { signal } = new AbortController();
    return connectTo(server)
      .requestObject({ method: 'PUT', path: ['content'], content, signal }, 100)
      .finally(() => server.close().closeAllConnections());
  }
  const early =
    (body: string): RequestListener =>
    (request, response) =>
      request.resume().on('end', () => {
        response.setHeader(GATEWAY_HEADER, 'v1');
        response.setHeader(KEEP_ALIVE_HEADER, 'true').end(`   ${body}`);
      });

  it('keeps no copy of what it has sent', async () => {
    setFlagsFromString('--expose-gc');
    const collectGarbage = runInNewContext('gc');
    const sent: WeakRef<object>[] = [];
    let retained = NaN;
    async function* chunks() {
      while (sent.length < 64) {
        const chunk = Buffer.alloc(1 << 20);
        sent.push(new WeakRef(chunk.buffer));
        yield chunk;
      }
      collectGarbage();
      retained = sent.filter(it => it.deref()).length;
    }
    await send(early('{}\n{}'), chunks());
    expect(retained).toBeLessThan(16);
  });

  it('takes the outcome of an early response from its body', async () => {
    expect(await send(early('{}\n{"ok":true}'))).toEqual({ ok: true });
    const error = { reason: 'invalid', message: 'Consul refused it.' };
    await expect(
      send(early(`${JSON.stringify({ error })}\n`)),
    ).rejects.toMatchObject(error);
    await expect(send(early(''))).rejects.toThrow(
      'may still have been applied',
    );
  });

  it("names a proxy's body limit, which no retry overcomes", async () => {
    const error = await send((request, response) => {
      request.resume();
      response.writeHead(413).end('<h1>Request Entity Too Large</h1>');
    }).catch(e => e);
    expect(error.message).toContain('proxy-body-size');
    expect(error.reason).toBe('too-large');
  });
});
