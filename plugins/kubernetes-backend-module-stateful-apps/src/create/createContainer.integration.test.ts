import { TLSSocket } from 'node:tls';
import { WebSocket, WebSocketServer } from 'ws';
import { eventually } from '../__testUtils__/eventually';
import { makeCertificates } from '../__testUtils__/makeCertificates';
import { startStack } from '../__testUtils__/startStack';
import { startUpstream } from '../__testUtils__/startUpstream';
import { timeOutWhen } from '../__testUtils__/timeOutWhen';

jest.setTimeout(60_000);

const TABLE = 'Node      Address\nconsul-0  10.0.0.1:8301\n';
const POD = {
  metadata: { name: 'consul-0', uid: 'uid-1' },
  spec: { containers: [{ name: 'consul' }, { name: 'sidecar' }] },
  status: {
    containerStatuses: [
      { name: 'consul', state: { running: {} } },
      { name: 'sidecar', state: { waiting: { reason: 'CrashLoopBackOff' } } },
    ],
  },
};

/** A frame of Kubernetes' channel protocols. */
const frame = (channel: number, text: string) =>
  Buffer.concat([Buffer.of(channel), Buffer.from(text)]);

describe('a command in a container', () => {
  const { ca, server } = makeCertificates();
  const sockets = new WebSocketServer({
    noServer: true,
    handleProtocols: () => 'v5.channel.k8s.io',
  });
  let upstream: Awaited<ReturnType<typeof startUpstream>>;
  let stack: Awaited<ReturnType<typeof startStack>>;
  let onExec: (socket: WebSocket) => void;

  beforeAll(async () => {
    upstream = await startUpstream(server);
    stack = await startStack({
      clusters: [
        {
          name: 'one',
          url: upstream.url,
          authProvider: 'test',
          caData: Buffer.from(ca).toString('base64'),
        },
      ],
      config: {
        permission: { enabled: true },
        statefulApps: {
          create: {
            enabled: true,
            clusters: [
              {
                name: 'one',
                namespaces: ['course'],
                serviceAccountToken: 'creating',
              },
            ],
          },
        },
      },
    });
  });
  beforeEach(() => {
    upstream.seen.length = 0;
    upstream.answer = (_request, response) => response.end(JSON.stringify(POD));
    upstream.upgrade = (request, socket, head) =>
      sockets.handleUpgrade(request, socket, head, webSocket =>
        onExec(webSocket),
      );
    onExec = socket => {
      socket.send(frame(1, TABLE.slice(0, 20)));
      socket.send(frame(3, '{"status":"Success"}'));
      // The channels end independently, so output may arrive after the status.
      socket.send(frame(1, TABLE.slice(20)));
      socket.close(1000);
    };
  });
  afterAll(async () => {
    await stack.stop();
    await upstream.stop();
    sockets.close();
  });

  const run = (
    options: {
      pod?: string;
      uid?: string;
      container?: string;
      operation?: string;
      timeoutMs?: number;
      maxBytes?: number;
    } = {},
    signal?: AbortSignal,
  ) => {
    const {
      pod = 'consul-0',
      container = 'consul',
      operation = 'consul-members',
      ...query
    } = options;
    const parameters = new URLSearchParams(
      Object.entries({
        uid: 'uid-1',
        timeoutMs: 30_000,
        maxBytes: 1000,
        ...query,
      }).map(([name, value]) => [name, String(value)]),
    );
    return stack.send(
      'POST',
      `/clusters/one/create/namespaces/course/pods/${pod}/containers/${container}/operations/${operation}?${parameters}`,
      { signal },
    );
  };
  const failure = async (options: Parameters<typeof run>[0] = {}) =>
    (await (await run(options)).json()).error;

  it('runs in the expected pod, over TLS, with the token only in a header', async () => {
    expect(await (await run()).json()).toEqual({
      exitCode: 0,
      stdout: TABLE,
      stderr: '',
    });
    const [get, exec] = upstream.seen;
    expect(get.url).toBe('/api/v1/namespaces/course/pods/consul-0');
    expect(exec.url).toBe(
      '/api/v1/namespaces/course/pods/consul-0/exec?container=consul&stdout=true&stderr=true&command=consul&command=members',
    );
    for (const { headers, socket } of [get, exec]) {
      expect(headers.authorization).toBe('Bearer creating');
      expect((socket as TLSSocket).encrypted).toBe(true);
    }
    expect(exec.headers['sec-websocket-protocol']).not.toMatch(/bearer/i);
    expect(stack.audit.createEvent).toHaveBeenCalledWith(
      expect.objectContaining({
        eventId: 'stateful-apps-container-run',
        severityLevel: 'medium',
        meta: {
          cluster: 'one',
          namespace: 'course',
          pod: 'consul-0',
          uid: 'uid-1',
          container: 'consul',
          operation: 'consul-members',
        },
      }),
    );
  });

  it('lists the Raft peers', async () => {
    await run({ operation: 'consul-raft-peers' });
    expect(upstream.seen[1].url).toMatch(
      /&command=consul&command=operator&command=raft&command=list-peers$/,
    );
  });

  it('returns its own failure as a result', async () => {
    onExec = socket => {
      socket.send(frame(2, 'connection refused'));
      socket.send(
        frame(
          3,
          JSON.stringify({
            status: 'Failure',
            reason: 'NonZeroExitCode',
            details: { causes: [{ reason: 'ExitCode', message: '2' }] },
          }),
        ),
      );
      socket.close();
    };
    expect(await (await run()).json()).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: 'connection refused',
    });
  });

  it.each([
    [{ uid: 'uid-0' }, 'conflict', /was replaced: .*uid-1, not uid-0/],
    [{ container: 'other' }, 'not-found', /no container other/],
    [{ container: 'sidecar' }, 'unreachable', /is not running/],
  ])(
    'is not run in another pod or container (%j)',
    async (options, reason, message) => {
      expect(await failure(options)).toMatchObject({
        reason,
        message: expect.stringMatching(message),
      });
      expect(upstream.seen).toHaveLength(1);
    },
  );

  it.each<[string, (socket: WebSocket) => void, string, RegExp]>([
    ['breaks off', socket => socket.close(), 'unreachable', /was lost before/],
    [
      'does not exist',
      socket => {
        socket.send(
          frame(3, '{"status":"Failure","message":"consul: not found"}'),
        );
        socket.close();
      },
      'server-error',
      /could not be run: consul: not found/,
    ],
    [
      'has an invalid status',
      socket => {
        socket.send(frame(3, 'done'));
        socket.close();
      },
      'malformed',
      /did not report .* exit status/,
    ],
    [
      'writes too much',
      socket => socket.send(frame(1, 'x'.repeat(200_000))),
      'too-large',
      /exceeds 1000 bytes/,
    ],
    [
      'writes too much in small frames',
      socket => {
        for (let i = 0; i < 300; i += 1) socket.send(frame(1, 'x'.repeat(999)));
      },
      'too-large',
      /exceeds 1000 bytes/,
    ],
  ])('that %s is an error', async (_, behaviour, reason, message) => {
    onExec = behaviour;
    expect(await failure()).toMatchObject({
      reason,
      message: expect.stringMatching(message),
    });
    await eventually(() => sockets.clients.size === 0);
  });

  it("fails with the API server's message if it is refused", async () => {
    upstream.upgrade = (_request, socket) => {
      const body = JSON.stringify({ message: 'cannot get pods/exec' });
      socket.end(
        `HTTP/1.1 403 Forbidden\r\nContent-Length: ${body.length}\r\n\r\n${body}`,
      );
    };
    expect(await failure()).toMatchObject({
      reason: 'forbidden',
      status: 403,
      message: 'cannot get pods/exec',
    });
  });

  const timeOut = (isReached: () => boolean) =>
    timeOutWhen(isReached, timeoutMs => failure({ timeoutMs }));

  it('leaves no connection open after a timeout', async () => {
    onExec = () => {};
    await eventually(() => sockets.clients.size === 0);
    expect(await timeOut(() => sockets.clients.size === 1)).toMatchObject({
      reason: 'timeout',
    });
    await eventually(() => sockets.clients.size === 0);
  });

  it('leaves no connection open if the upgrade never completes', async () => {
    let state = 'unused';
    upstream.upgrade = (_request, socket) => {
      state = 'open';
      socket.on('close', () => {
        state = 'closed';
      });
      socket.resume();
    };
    expect(await timeOut(() => state === 'open')).toMatchObject({
      reason: 'timeout',
    });
    await eventually(() => state === 'closed');
  });

  it('leaves no connection open after a disconnect', async () => {
    onExec = () => {};
    await eventually(() => sockets.clients.size === 0);
    const abort = new AbortController();
    const attempt = run({}, abort.signal).catch(error => error.name);
    await eventually(() => sockets.clients.size === 1);
    abort.abort();
    expect(await attempt).toBe('AbortError');
    await eventually(() => sockets.clients.size === 0);
  });
});
