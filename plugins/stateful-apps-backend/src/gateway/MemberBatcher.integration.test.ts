import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import {
  GATEWAY_HEADER,
  MemberRequest,
  packOutcomes,
} from '@stateful-apps/backstage-plugin-node';
import { createServer, Server, ServerResponse } from 'node:http';
import { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { GatewayConnection } from './GatewayConnection';
import { MemberBatcher } from './MemberBatcher';

function member(pod: string): MemberRequest {
  return {
    ...{ cluster: 'one', namespace: 'course', app: 'consul', pod, uid: 'uid' },
    ...{ scheme: 'http', port: 8500, operations: ['consul-status-leader'] },
    ...{ timeoutMs: 30_000, maxBytes: 100 },
  };
}

const outcomes = (text: string) => [{ status: 200, body: Buffer.from(text) }];

function line(index: number, text: string): string {
  const packed = Buffer.from(packOutcomes(outcomes(text))).toString('base64');
  return `${JSON.stringify({ index, packed })}\n`;
}

describe('MemberBatcher', () => {
  let server: Server;
  let batcher: MemberBatcher;
  let seen: string[];
  let onBatch: (response: ServerResponse, pods: string[]) => void;

  const echo: typeof onBatch = (response, pods) =>
    response.end(pods.map((pod, index) => line(index, pod)).join(''));
  const askAll = (...pods: string[]) =>
    pods.map(pod => batcher.ask(member(pod)));

  beforeAll(async () => {
    server = createServer(async (request, response) => {
      response.setHeader(GATEWAY_HEADER, 'v1');
      const pod = /pods\/(\w+)/.exec(request.url!)?.[1];
      if (pod) {
        seen.push(pod);
        response.end(packOutcomes(outcomes(pod)));
        return;
      }
      const { members } = (await json(request)) as { members: MemberRequest[] };
      seen.push(`batch of ${members.length}`);
      onBatch(
        response,
        members.map(it => it.pod),
      );
    });
    await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve));
  });
  beforeEach(() => {
    seen = [];
    onBatch = echo;
    const { port } = server.address() as AddressInfo;
    batcher = new MemberBatcher(
      GatewayConnection.create({
        discovery: mockServices.discovery.mock({
          getBaseUrl: async () => `http://127.0.0.1:${port}`,
        }),
        auth: mockServices.auth.mock({
          getOwnServiceCredentials: async () => mockCredentials.service(),
          getPluginRequestToken: async () => ({ token: 'any' }),
        }),
      }),
    );
  });
  afterAll(() => {
    server.closeAllConnections();
    server.close();
  });

  it('sends up to 64 concurrent requests as one, and a lone request singly', async () => {
    const pods = Array.from({ length: 65 }, (_, index) => `p${index}`);
    expect(await Promise.all(askAll(...pods))).toEqual(pods.map(outcomes));
    expect(seen.sort()).toEqual(['batch of 64', 'p64']);
  });

  it('returns a result while another member hangs', async () => {
    let finish = () => {};
    onBatch = response => {
      response.write(line(1, 'b'));
      finish = () => response.end(line(0, 'a'));
    };
    const [a, b] = askAll('a', 'b');
    expect(await b).toEqual(outcomes('b'));
    finish();
    expect(await a).toEqual(outcomes('a'));
  });

  it.each([
    ['ends early', '', 'malformed'],
    ['is not JSON', '<html>\n', 'malformed'],
    ['repeats a member', line(0, 'other'), 'malformed'],
    [
      'has an error',
      '{"index":1,"error":{"reason":"unreadable"}}\n',
      'unreadable',
    ],
  ])(
    'fails only the remaining member if the response %s',
    async (_, rest, reason) => {
      onBatch = response => response.end(line(0, 'a') + rest);
      expect(await Promise.allSettled(askAll('a', 'b'))).toMatchObject([
        { value: outcomes('a') },
        { reason: { reason } },
      ]);
    },
  );

  it('fails every member if the gateway is not installed', async () => {
    onBatch = response => response.writeHead(404).end();
    expect(await Promise.allSettled(askAll('a', 'b'))).toMatchObject(
      Array(2).fill({ reason: { reason: 'gateway-missing' } }),
    );
    expect(seen).toEqual(['batch of 2']);
  });

  it('retries singly after a connection reset, and keeps batching', async () => {
    onBatch = response => response.destroy();
    expect(await Promise.all(askAll('a', 'b'))).toEqual(
      ['a', 'b'].map(outcomes),
    );
    onBatch = echo;
    seen = [];
    await Promise.all(askAll('a', 'b'));
    expect(seen).toEqual(['batch of 2']);
  });
});
