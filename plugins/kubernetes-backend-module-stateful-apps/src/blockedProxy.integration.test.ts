import http from 'node:http';
import { AddressInfo } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { forwardPorts } from './__testUtils__/forwardPorts';
import { GatewayHarness } from './__testUtils__/GatewayHarness';
import { outcomesOf } from './__testUtils__/outcomesOf';
import { startStack } from './__testUtils__/startStack';
import { startUpstream } from './__testUtils__/startUpstream';

jest.setTimeout(60_000);

const NAMESPACES = ['probed', 'saved', 'repaired', 'denied'];

describe('a pod that pods/proxy cannot reach', () => {
  let upstream: Awaited<ReturnType<typeof startUpstream>>;
  let stack: Awaited<ReturnType<typeof startStack>>;
  const received: string[] = [];
  const member = http.createServer(({ method, url = '' }, response) => {
    received.push(`${method} ${url}`);
    response.end(url.includes('snapshot') ? 'archive' : '{}');
  });
  const forward = forwardPorts(() => (member.address() as AddressInfo).port);

  beforeAll(async () => {
    await new Promise<void>(done => member.listen(0, '127.0.0.1', done));
    upstream = await startUpstream();
    upstream.answer = ({ url = '' }, response) => {
      if (url.includes('/proxy/')) {
        const cause = url.includes('/loopback/') ? 'refused' : 'reset';
        const message = `error trying to reach service: connection ${cause}`;
        GatewayHarness.sendStatus(response, 503, message);
        return;
      }
      const metadata = { uid: `uid-${url.slice(-1)}` };
      const spec = { containers: [], hostNetwork: url.endsWith('consul-9') };
      const pod = { metadata, spec, status: {} };
      response.end(JSON.stringify(pod));
    };
    upstream.upgrade = (request, socket, head) => {
      if (!request.url?.includes('/denied/')) {
        forward.upgrade(request, socket, head);
        return;
      }
      socket.end('HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n');
    };
    const enabled = (serviceAccountToken: string) => ({
      enabled: true,
      clusters: [{ name: 'one', namespaces: NAMESPACES, serviceAccountToken }],
    });
    stack = await startStack({
      clusters: [{ name: 'one', url: upstream.url, authProvider: 'test' }],
      config: {
        permission: { enabled: true },
        statefulApps: {
          clusters: [{ name: 'one', probe: { serviceAccountToken: 'probe' } }],
          backups: enabled('backup'),
          repair: enabled('repair'),
        },
      },
    });
  });
  beforeEach(() => {
    upstream.seen.length = 0;
    received.length = 0;
  });
  afterAll(async () => {
    await stack.stop();
    await upstream.stop();
    member.closeAllConnections();
    member.close();
  });

  const query = 'app=consul&scheme=http&port=8500';
  const probe = async (
    namespace: string,
    ordinal = 0,
    operation = 'consul-agent-self',
  ) => {
    const response = await stack.get(
      `/clusters/one/namespaces/${namespace}/pods/consul-${ordinal}/member?${query}&uid=uid-${ordinal}&operations=${operation}&timeoutMs=10000&maxBytes=100`,
    );
    return (await outcomesOf(response))[0];
  };
  /** A probe waits only briefly for the check, so a slow machine may need another. */
  const probeUntil = async (namespace: string, pattern: RegExp) => {
    for (;;) {
      const outcome = await probe(namespace);
      if (pattern.test(outcome.failure?.message ?? 'answered')) return outcome;
      await setTimeout(200);
    }
  };
  const snapshot = (namespace: string) =>
    stack.get(
      `/clusters/one/backup/namespaces/${namespace}/pods/consul-0/snapshot?${query}&uid=uid-0&stale=false`,
    );
  const seen = (part: string) =>
    upstream.seen.filter(({ url }) => url?.includes(part));
  const forwardedBy = () =>
    new Set(seen('/portforward').map(({ headers }) => headers.authorization));

  it('is probed through port-forward, as are new pods in its namespace', async () => {
    expect(await probeUntil('probed', /^answered$/)).toMatchObject({
      status: 200,
    });
    expect(forwardedBy()).toEqual(new Set(['Bearer probe']));
    upstream.seen.length = 0;
    expect(await probe('probed')).toMatchObject({ status: 200 });
    expect(await probe('probed', 1)).toMatchObject({ status: 200 });
    expect(seen('/proxy/v1/agent/self')).toEqual([]);
  });

  it('fails its page check if it refuses connections', async () => {
    const { failure } = await probe('loopback', 0, 'web-page');
    expect(failure?.message).toContain('connection refused');
    expect(seen('/portforward')).toEqual([]);
  });

  it('gets no request through port-forward if it uses the host network', async () => {
    await probeUntil('host', /^answered$/);
    received.length = 0;
    const { failure } = await probe('host', 9, 'web-page');
    expect(failure?.message).toContain('uses the host network');
    expect(received).not.toContain('GET /');
  });

  it('is backed up through port-forward with the backup credential', async () => {
    expect(await (await snapshot('saved')).text()).toContain('archive');
    expect(forwardedBy()).toEqual(new Set(['Bearer backup']));
  });

  it('receives a write of a repair exactly once', async () => {
    const response = await stack.send(
      'PUT',
      '/clusters/one/repair/namespaces/repaired/pods/consul-0/containers/consul/command?podUid=uid-0&dataPath=/data',
      {
        body: {
          command: 'write-keys',
          keys: [{ key: 'a', value: 'Yg==', flags: '0' }],
          deletes: [],
        },
      },
    );
    expect(response.status).toBe(200);
    expect(received.filter(line => line.startsWith('PUT'))).toHaveLength(1);
    expect(seen('/proxy/').filter(it => it.method !== 'GET')).toEqual([]);
  });

  it('has the blocked path and the fix named if port-forward is denied', async () => {
    expect(await probeUntil('denied', /not permitted/)).toMatchObject({
      failure: {
        reason: 'unreachable',
        message: expect.stringMatching(/connection reset.*pods\/proxy/),
        isForwardDenied: true,
      },
    });
    const { error } = await (await snapshot('denied')).json();
    expect(error.message).toMatch(/port 8500.*pods\/portforward.*backup\.yaml/);
  });
});
