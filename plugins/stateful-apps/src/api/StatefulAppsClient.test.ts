import { mockApis } from '@backstage/frontend-test-utils';
import { sentView } from '@stateful-apps/backstage-plugin-common/internal';
import { http, HttpResponse } from 'msw';
import { appView, consulView } from '../__testUtils__/appView';
import { mockServer } from '../__testUtils__/mockServer';
import { StatefulAppsClient } from './StatefulAppsClient';

const BASE = 'http://localhost:7007/api/stateful-apps';
const ref = { cluster: 'east/1', namespace: 'course', name: 'store' };

describe('StatefulAppsClient', () => {
  const server = mockServer();

  const client = new StatefulAppsClient({
    discoveryApi: mockApis.discovery({ baseUrl: 'http://localhost:7007' }),
    fetchApi: { fetch: (input, init) => fetch(input, init) },
  });

  function streamOf(...chunks: string[]) {
    const body = new ReadableStream<Uint8Array>({
      start(controller) {
        for (const chunk of chunks) {
          controller.enqueue(new TextEncoder().encode(chunk));
        }
        controller.close();
      },
    });
    return new HttpResponse(body);
  }

  async function collect(messages: AsyncIterable<unknown>) {
    const all = [];
    for await (const message of messages) all.push(message);
    return all;
  }

  it('sends only the list filters that are set', async () => {
    let query = '';
    server.use(
      http.get(`${BASE}/apps`, ({ request }) => {
        query = new URL(request.url).search;
        return HttpResponse.json({ items: [] });
      }),
    );
    await client.listApps({ namespace: 'a b', state: undefined, search: '' });
    expect(query).toBe('?namespace=a+b');
  });

  it.each<[string, (it: StatefulAppsClient) => Promise<unknown>]>([
    ['a list', it => it.listApps({})],
    ['an app', it => it.getApp(ref)],
    ['the nodes', it => it.listNodes('east')],
  ])('stops waiting for %s if the backend hangs', async (_, request) => {
    jest.useFakeTimers();
    const hanging = new StatefulAppsClient({
      discoveryApi: mockApis.discovery(),
      fetchApi: {
        fetch: (__, init) =>
          new Promise((___, reject) =>
            init!.signal!.addEventListener('abort', reject),
          ),
      },
    });
    const failure = request(hanging).catch(error => error.message);
    await jest.advanceTimersByTimeAsync(20_000);
    jest.useRealTimers();
    expect(await failure).toBe('The backend did not respond within 20 s.');
  });

  it('encodes the cluster name in the path', async () => {
    const view = appView(1);
    server.use(
      http.get(`${BASE}/apps/east%2F1/course/store`, () =>
        HttpResponse.json(view),
      ),
    );
    await expect(client.getApp(ref)).resolves.toEqual(view);
  });

  it('takes timestamps from the headers, because the body may be cached', async () => {
    const asOf = '2026-11-22T12:00:00.000Z';
    const sentAt = '2026-11-22T12:00:01.000Z';
    server.use(
      http.get(`${BASE}/apps/*`, () =>
        HttpResponse.json(appView(1), {
          headers: {
            'Stateful-Apps-As-Of': asOf,
            'Stateful-Apps-Sent-At': sentAt,
          },
        }),
      ),
    );
    await expect(client.getApp(ref)).resolves.toEqual({
      ...appView(1),
      asOf,
      sentAt,
    });
  });

  it('restores the fields that the backend omits from a view', async () => {
    const view = consulView(3);
    const data = JSON.stringify({
      type: 'view',
      revision: 1,
      view: sentView(view),
    });
    server.use(
      http.get(`${BASE}/apps/east%2F1/course/store`, () =>
        HttpResponse.json(sentView(view)),
      ),
      http.get(`${BASE}/apps/east%2F1/course/store/events`, () =>
        streamOf(`data: ${data}\n\n`),
      ),
    );
    await expect(client.getApp(ref)).resolves.toEqual(view);
    await expect(collect(client.streamApp(ref))).resolves.toEqual([
      { type: 'view', revision: 1, view },
    ]);
  });

  it('rejects with the error from the backend', async () => {
    const error = {
      name: 'NotAllowedError',
      message: 'stateful-apps.app.read',
    };
    server.use(
      http.get(`${BASE}/apps/*`, () =>
        HttpResponse.json(
          { error, response: { statusCode: 403 } },
          { status: 403 },
        ),
      ),
    );
    await expect(client.getApp(ref)).rejects.toMatchObject({
      statusCode: 403,
      cause: { name: 'NotAllowedError' },
    });
  });

  it('reads messages that span chunks, and skips comments', async () => {
    let query = '';
    server.use(
      http.get(`${BASE}/events`, ({ request }) => {
        query = new URL(request.url).search;
        return streamOf(
          ': a comment\n\nid: 4\ndata: {"type":"heart',
          'beat","revision":4,"asOf":"2026-11-22T10:00:00Z"}\n',
          '\nid: 5\ndata: {"type":"resync","revision":5,"reason":"€"}\n\n',
        );
      }),
    );
    const messages = await collect(client.streamFleet({ after: 3 }));
    expect(query).toBe('?after=3');
    expect(messages).toEqual([
      { type: 'heartbeat', revision: 4, asOf: '2026-11-22T10:00:00Z' },
      { type: 'resync', revision: 5, reason: '€' },
    ]);
  });

  it.each([
    ['is not JSON', 'data: <html>\n\n'],
    ['is not a message', 'data: {"hello":"world"}\n\n'],
    ['never ends', `data: ${'x'.repeat(2_100_000)}`],
  ])('rejects a stream that %s', async (_name, chunk) => {
    server.use(http.get(`${BASE}/events`, () => streamOf(chunk)));
    await expect(collect(client.streamFleet())).rejects.toThrow();
  });

  it('closes the connection when the reader stops', async () => {
    const cancel = jest.fn();
    const body = new ReadableStream<Uint8Array>({
      start: controller =>
        controller.enqueue(
          new TextEncoder().encode('data: {"type":"x","revision":1}\n\n'),
        ),
      cancel,
    });
    const direct = new StatefulAppsClient({
      discoveryApi: mockApis.discovery(),
      fetchApi: { fetch: async () => new Response(body) },
    });
    for await (const message of direct.streamFleet()) {
      expect(message).toEqual({ type: 'x', revision: 1 });
      break;
    }
    expect(cancel).toHaveBeenCalledTimes(1);
  });
});
