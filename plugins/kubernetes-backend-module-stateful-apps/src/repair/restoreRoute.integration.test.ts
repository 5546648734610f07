import {
  KEEP_ALIVE_HEADER,
  NO_TOKEN,
  sealed,
  unsealed,
} from '@stateful-apps/backstage-plugin-node';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { WebSocketServer } from 'ws';
import { forwardPorts } from '../__testUtils__/forwardPorts';
import { makeCertificates } from '../__testUtils__/makeCertificates';
import { outcomesOf } from '../__testUtils__/outcomesOf';
import { REPAIRS_ON } from '../__testUtils__/RepairHarness';
import { startStack } from '../__testUtils__/startStack';
import { startUpstream } from '../__testUtils__/startUpstream';
import { KEEP_ALIVE_MS } from '../http/withKeepAlive';

jest.setTimeout(60_000);

const SNAPSHOT_TOKEN = 'canary-snapshot-token';
const CONTAINER =
  '/clusters/one/repair/namespaces/course/pods/consul-0/containers/consul';
const POD = JSON.stringify({
  metadata: { uid: 'uid-0' },
  spec: { containers: [{ name: 'consul' }] },
  status: { containerStatuses: [{ name: 'consul', state: { running: {} } }] },
});

describe('a server with ACLs and HTTPS only', () => {
  const { ca, server } = makeCertificates();
  let api: Awaited<ReturnType<typeof startUpstream>>;
  let consul: Awaited<ReturnType<typeof startUpstream>>;
  let stack: Awaited<ReturnType<typeof startStack>>;
  let answers: Record<string, unknown>;
  const ports = forwardPorts(() => Number(new URL(consul.url).port));
  const execs = new WebSocketServer({
    noServer: true,
    handleProtocols: () => 'v5.channel.k8s.io',
  });

  beforeAll(async () => {
    api = await startUpstream();
    consul = await startUpstream(server);
    const access = { namespace: 'course', token: 'read', ca };
    stack = await startStack({
      clusters: [{ name: 'one', url: api.url, authProvider: 'test' }],
      config: {
        permission: { enabled: true },
        statefulApps: {
          repair: REPAIRS_ON,
          clusters: [
            {
              name: 'one',
              consul: [
                { ...access, name: 'consul', snapshotToken: SNAPSHOT_TOKEN },
                { ...access, name: 'without', repairToken: 'repair' },
              ],
            },
          ],
        },
      },
    });
    api.answer = (_request, response) => response.end(POD);
    api.upgrade = (request, stream, head) => {
      if (!request.url?.includes('/exec')) {
        ports.upgrade(request, stream, head);
        return;
      }
      execs.handleUpgrade(request, stream, head, socket => {
        socket.send(Buffer.from('\x01overlay 900 100 800 12% /\n'));
        socket.send(Buffer.from('\x03{"status":"Success"}'));
        socket.close();
      });
    };
    consul.answer = (request, response) =>
      request.on('end', () => {
        const { url = '', headers } = request;
        const isKnown = headers['x-consul-token'] === SNAPSHOT_TOKEN;
        const answer = answers[url] ?? {};
        if (answer instanceof Error || !isKnown) {
          response.statusCode = isKnown ? 500 : 403;
          response.end(isKnown ? `${answer}` : 'ACL not found');
        } else response.end(JSON.stringify(answer));
      });
  });
  beforeEach(() => {
    consul.seen.length = 0;
    consul.bodies.length = 0;
    answers = {
      '/v1/agent/self': { DebugConfig: { ACLsEnabled: true } },
      '/v1/internal/acl/authorize': Array(5).fill({ Allow: true }),
      '/v1/acl/token/self?stale=': {
        AccessorID: 'accessor',
        Description: 'Initial Management Token',
      },
    };
  });
  afterAll(async () => {
    await stack.stop();
    for (const each of [api, consul]) await each.stop();
    for (const each of [ports.sockets, execs]) each.close();
  });

  const pins = (app = 'consul') =>
    `podUid=uid-0&dataPath=/consul/data&scheme=https&port=8501&app=${app}`;
  const send = (body: object, app?: string) =>
    stack.send('PUT', `${CONTAINER}/command?${pins(app)}`, { body });
  const run = async (body: object, app?: string) =>
    (await send(body, app)).json();
  const load = async (bytes: Buffer) =>
    stack.send('PUT', `${CONTAINER}/content/snapshot?${pins()}`, {
      body: bytes,
      headers: { 'content-type': 'application/octet-stream' },
    });
  const seal = (text: string) =>
    buffer(sealed(Readable.from([Buffer.from(text)])));

  it('saves and restores a snapshot with the snapshotToken', async () => {
    const content = 'state '.repeat(500_000);
    answers['/v1/snapshot'] = content;
    const { body } = await stack.get(`${CONTAINER}/content/snapshot?${pins()}`);
    expect(JSON.parse(`${await buffer(unsealed(body!))}`)).toBe(content);
    answers['/v1/snapshot'] = {};
    expect((await load(await seal(content))).status).toBe(200);
    expect(consul.seen.at(-1)).toMatchObject({ method: 'PUT' });
    expect(consul.bodies.at(-1) === content).toBe(true);
  });

  it('keeps a slow transfer alive', async () => {
    const { answer } = consul;
    const timers = jest.spyOn(global, 'setInterval');
    // Consul answers after the gateway's timer has fired twice.
    consul.answer = (request, response) => {
      request.on('end', () => {
        const [tick] = timers.mock.calls.findLast(
          ([, ms]) => ms === KEEP_ALIVE_MS,
        );
        tick();
        tick();
      });
      answer(request, response);
    };
    const path = `${CONTAINER}/content/snapshot?${pins()}`;
    const put = async () =>
      stack.send('PUT', path, {
        body: await seal('state'),
        headers: { 'content-type': 'application/octet-stream' },
      });
    try {
      const saved = await stack.get(path);
      expect(saved.headers.has(KEEP_ALIVE_HEADER)).toBe(true);
      expect(await buffer(saved.body!)).toEqual(
        Buffer.concat([Buffer.from('  {}\n'), await seal('{}')]),
      );
      expect(await (await put()).text()).toBe('  {}\n{}');
      answers['/v1/snapshot'] = new Error('no space');
      expect(await (await put()).text()).toMatch(
        /^ {2}\{"error".*no space.*\n$/,
      );
    } finally {
      consul.answer = answer;
      timers.mockRestore();
    }
  });

  it('does not complete the request for a snapshot that was cut', async () => {
    const response = await load((await seal('state '.repeat(99))).subarray(9));
    expect((await response.json()).error.message).toMatch(
      /closed before all data/,
    );
    expect(consul.seen.filter(it => it.complete)).toEqual([]);
  });

  it('passes on a refusal without the token', async () => {
    answers['/v1/snapshot'] = new Error(`no temp file for ${SNAPSHOT_TOKEN}`);
    const saved = await stack.get(`${CONTAINER}/content/snapshot?${pins()}`);
    for (const response of [saved, await load(await seal('state'))]) {
      expect((await response.json()).error).toMatchObject({
        reason: 'invalid',
        message: 'Error: no temp file for <hidden>',
      });
    }
  });

  it('reports the temp space and what the token is', async () => {
    const { stdout } = await run({ command: 'read-restore-facts' });
    expect(JSON.parse(stdout)).toEqual({
      tempFreeBytes: 800 * 1024,
      token: {
        setting: "statefulApps.clusters['one'].consul['course/consul']",
        accessorId: 'accessor',
        isInitial: true,
      },
    });
  });

  it('refuses a restore without a snapshotToken, or with a weak one', async () => {
    const command = { command: 'read-restore-facts' };
    expect(await run(command, 'without')).toMatchObject({
      exitCode: NO_TOKEN,
      stderr: expect.stringMatching(/^ACLs are enabled. Set snapshotToken/),
    });
    answers['/v1/internal/acl/authorize'] = [0, 1, 1, 1, 1].map(it => ({
      Allow: it === 1,
    }));
    expect((await run(command)).stderr).toContain('(lacks acl:write)');
  });

  it('is probed with the snapshotToken only if it does not know the read token', async () => {
    const response = await stack.get(
      '/clusters/one/namespaces/course/pods/consul-0/member?operations=consul-agent-self&app=consul&uid=uid-0&scheme=https&port=8501&timeoutMs=20000&maxBytes=1000',
    );
    expect((await outcomesOf(response))[0]).toMatchObject({ status: 200 });
    expect(consul.seen.map(it => it.headers['x-consul-token'])).toEqual([
      'read',
      SNAPSHOT_TOKEN,
    ]);
  });

  describe('write-keys', () => {
    const key = { key: 'secret/name', value: 'AP8=', flags: '0' };
    const write = (keys: object[], deletes: string[] = []) =>
      send({ command: 'write-keys', keys, deletes });

    it('sends one transaction with exact flags, and audits no key', async () => {
      await write([{ ...key, flags: '18446744073709551615' }], ['old']);
      expect(consul.bodies).toEqual([
        '[{"KV":{"Verb":"set","Key":"secret/name","Value":"AP8=","Flags":18446744073709551615}},{"KV":{"Verb":"delete","Key":"old"}}]',
      ]);
      const metas = jest
        .mocked(stack.audit.createEvent)
        .mock.calls.map(([event]) => event.meta);
      expect(metas.at(-1)).toMatchObject({ keys: 1, deletes: 1 });
      expect(JSON.stringify(metas)).not.toContain(key.key);
    });

    it('writes a value that no transaction holds by its URL', async () => {
      const value = Buffer.alloc(512 * 1024, 'a').toString('base64');
      await write([{ key: 'a b/c?d', value, flags: '7' }]);
      expect(consul.seen.map(it => it.url)).toEqual([
        '/v1/kv/a%20b/c%3Fd?flags=7',
      ]);
      expect(consul.bodies[0]).toHaveLength(512 * 1024);
      const refused = await write([{ key: 'a/../b', value, flags: '0' }]);
      expect((await refused.json()).exitCode).toBe(1);
      expect(consul.seen).toHaveLength(1);
    });

    it('refuses bad input', async () => {
      for (const response of [
        await write(Array(64).fill(key), ['one too many']),
        await write([{ ...key, flags: '18446744073709551616' }]),
        await write([{ ...key, flags: '1,"Verb":"delete-tree"' }]),
        await write([{ ...key, value: '"' }]),
        await write([], ['']),
      ]) {
        expect(response.status).toBe(400);
      }
      expect(consul.seen).toEqual([]);
    });
  });

  it('lists the agents that registered themselves, with a heartbeat', async () => {
    answers['/v1/agent/self'] = { DebugConfig: { DisableCoordinates: false } };
    answers['/v1/agent/members'] = [
      { Name: 'synced', Status: 1 },
      { Name: 'only-in-gossip', Status: 1 },
      { Name: 'failed', Status: 4 },
    ];
    answers['/v1/catalog/nodes'] = [
      { Node: 'only-in-gossip', TaggedAddresses: null },
      { Node: 'synced', TaggedAddresses: { lan: '10.0.0.1' } },
      { Node: 'failed', TaggedAddresses: { lan: '10.0.0.2' } },
    ];
    const readAt = async (Height: number) => {
      answers['/v1/coordinate/nodes'] = [{ Node: 'synced', Coord: { Height } }];
      const response = await stack.send(
        'PUT',
        `${CONTAINER}/command?${pins()}&credential=snapshot`,
        { body: { command: 'read-agents' } },
      );
      return JSON.parse((await response.json()).stdout);
    };
    const first = await readAt(1);
    expect(first).toEqual([
      { name: 'synced', isAlive: true, heartbeat: expect.any(String) },
      { name: 'failed', isAlive: false, heartbeat: '' },
    ]);
    expect(await readAt(1)).toEqual(first);
    expect((await readAt(2))[0].heartbeat).not.toBe(first[0].heartbeat);
  });
});
