import { forwardPorts } from './__testUtils__/forwardPorts';
import { GatewayHarness } from './__testUtils__/GatewayHarness';
import { makeCertificates } from './__testUtils__/makeCertificates';
import { outcomesOf } from './__testUtils__/outcomesOf';
import { startStack } from './__testUtils__/startStack';
import { startUpstream } from './__testUtils__/startUpstream';
import { execCommand } from './apiServer/exec';

jest.mock('./apiServer/exec');
jest.setTimeout(120_000);

const TOKEN = '5f2b3c44-canary-token-9d1e';

describe("the Secrets of Consul's Helm chart", () => {
  const { ca, server } = makeCertificates('kv');
  const exec = jest.mocked(execCommand);
  let api;
  let consul;
  let stack;
  let pod;
  let secrets;
  let running;
  let connection;
  let consulStatus;
  let consulBody;
  let revoked;
  let uids = 0;
  let skipped = 0;
  const ports = forwardPorts(() => Number(new URL(consul.url).port));

  beforeAll(async () => {
    const { now } = Date;
    jest.spyOn(Date, 'now').mockImplementation(() => now() + skipped);
    consul = await startUpstream(server);
    consul.answer = ({ headers }, response) =>
      response
        .writeHead(consulStatus, { connection })
        .end(consulBody ?? headers['x-consul-token']);
    api = await startUpstream();
    api.upgrade = ports.upgrade;
    api.answer = ({ url, headers }, response) => {
      if (url.includes('/proxy/') || headers.authorization === revoked)
        return response.writeHead(403).end('Permission denied');
      const body = url.includes('/pods/') ? pod : secrets[url.split('/').pop()];
      return body
        ? response.end(JSON.stringify(body))
        : GatewayHarness.sendStatus(
            response,
            403,
            'cannot get resource "secrets"',
          );
    };
    const use = cluster => ({
      enabled: true,
      clusters: [{ name: 'one', ...cluster }],
    });
    stack = await startStack({
      clusters: [{ name: 'one', url: api.url, authProvider: 'test' }],
      config: {
        permission: { enabled: true },
        statefulApps: {
          create: use({
            namespaces: ['shop', 'unlisted', 'viewed'],
            serviceAccountToken: 'creating',
            useAppSecrets: true,
          }),
          repair: use({
            namespaces: ['shop', 'shed', 'unlisted'],
            serviceAccountToken: 'repairing',
          }),
          clusters: [
            {
              name: 'one',
              chartSecretNamespaces: ['sh*', 'viewed'],
              probe: { serviceAccountToken: 'probing' },
              consul: [
                {
                  namespace: 'shop',
                  name: 'listed',
                  token: 'own',
                  snapshotToken: 'management',
                  ca,
                  serverName: 'kv',
                },
              ],
            },
          ],
        },
      },
    });
  });
  beforeEach(() => {
    for (const { seen } of [api, consul]) seen.length = 0;
    running = TOKEN;
    connection = 'close';
    [consulStatus, consulBody] = [200, undefined];
    revoked = 'none';
    exec.mockReset().mockImplementation(async (_, { command }) => ({
      exitCode: running === undefined ? 1 : 0,
      stdout: command.join().includes('cmdline')
        ? `consul\0agent\0-hcl=acl { tokens { initial_management = "${running}" } }`
        : '',
      stderr: '',
    }));
    const valueFrom = { secretKeyRef: { name: 'root', key: 'id' } };
    const items = [{ key: 'pem', path: 'tls.crt' }];
    pod = {
      metadata: {
        uid: `uid-${++uids}`,
        ownerReferences: [{ kind: 'StatefulSet', name: 'kv' }],
      },
      spec: {
        containers: [
          { name: 'consul', env: [{ name: 'ACL_BOOTSTRAP_TOKEN', valueFrom }] },
        ],
        volumes: [
          { name: 'consul-ca-cert', secret: { secretName: 'ca', items } },
        ],
      },
      status: {
        containerStatuses: [
          { name: 'consul', containerID: 'first', state: { running: {} } },
        ],
      },
    };
    secrets = {
      root: { data: { id: btoa(TOKEN) } },
      ca: { data: { pem: btoa(ca) } },
    };
  });
  afterAll(async () => {
    await stack.stop();
    for (const each of [api, consul]) await each.stop();
    ports.sockets.close();
    jest.restoreAllMocks();
  });

  async function ask({ namespace = 'shop', app = 'kv' } = {}) {
    const response = await stack.get(
      `/clusters/one/namespaces/${namespace}/pods/kv-0/member?operations=consul-agent-self&app=${app}&uid=uid-${uids}&scheme=https&port=8501&serverName=kv&timeoutMs=30000&maxBytes=1000`,
    );
    expect(await response.clone().text()).not.toContain(TOKEN);
    return (await outcomesOf(response))[0];
  }
  const tokensSent = () =>
    consul.seen.map(({ headers }) => headers['x-consul-token']);
  const secretReads = () =>
    api.seen
      .filter(({ url }) => url.includes('/secrets'))
      .map(({ headers }) => headers.authorization);

  it('are read with the repair credential, and compared once', async () => {
    expect(await ask()).toMatchObject({ status: 200 });
    await ask();
    expect(tokensSent()).toEqual([TOKEN, TOKEN]);
    expect(secretReads()).toEqual(['Bearer repairing', 'Bearer repairing']);
    expect(exec).toHaveBeenCalledTimes(2);
    expect(
      JSON.stringify(exec.mock.calls.map(([, it]) => [it.command, it.stdin])),
    ).not.toContain(TOKEN);
  });

  it.each([
    [TOKEN, 2],
    ['another', 1],
  ])(
    'are compared again with a new container that has %s',
    async (token, sent) => {
      await ask();
      running = token;
      pod.status.containerStatuses[0].containerID = 'second';
      await ask();
      expect(tokensSent()).toHaveLength(sent);
      expect(exec).toHaveBeenCalledTimes(4);
    },
  );

  it('give an open connection no token that was not compared', async () => {
    connection = 'keep-alive';
    await ask();
    secrets.root.data.id = btoa('changed');
    pod.status.containerStatuses[0].state = {};
    skipped += 61_000;
    expect((await ask()).failure.message).toContain('is not running');
    expect(tokensSent()).toEqual([TOKEN]);
  });

  it('are found among other containers, variables and files', async () => {
    const { containers, volumes } = pod.spec;
    containers[0].env.push({ name: 'OTHER' });
    containers.unshift({ name: 'sidecar', env: [{ name: 'OTHER' }] });
    volumes[0].secret.items.unshift({ key: 'other', path: 'other' });
    pod.status.containerStatuses.unshift({ name: 'sidecar', state: {} });
    await ask();
    expect(tokensSent()).toEqual([TOKEN]);
  });

  it('are used once a waiting container runs', async () => {
    const [status] = pod.status.containerStatuses;
    status.state = {};
    await ask();
    status.state = { running: {} };
    await ask();
    expect(tokensSent()).toEqual([TOKEN]);
  });

  it('are used as soon as a starting server listens', async () => {
    exec.mockResolvedValueOnce({ exitCode: 0, stdout: '', stderr: '' });
    expect(await ask()).toMatchObject({ status: 200 });
  });

  it.each([
    ['was replaced', () => (pod.metadata.uid = 'other')],
    ['has no owner', () => (pod.metadata.ownerReferences = [])],
    ['belongs to a Job', () => (pod.metadata.ownerReferences[0].kind = 'Job')],
    [
      'belongs to another app',
      () => (pod.metadata.ownerReferences[0].name = 'other'),
    ],
    ['uses the host network', () => (pod.spec.hostNetwork = true)],
    [
      'has another variable',
      () => (pod.spec.containers[0].env[0].name = 'CONSUL_HTTP_TOKEN'),
    ],
    ['has another volume', () => (pod.spec.volumes[0].name = 'ca')],
  ])('are not read for a pod that %s', async (_, change) => {
    change();
    await ask();
    expect([secretReads(), tokensSent()]).toEqual([[], []]);
  });

  it.each([
    ['is not the initial_management', () => (running = 'another')],
    ['is not the initial_management', () => (running = '')],
    ['cannot be read, so', () => (running = undefined)],
    ['is not running', () => (pod.status.containerStatuses[0].state = {})],
    [
      'is not running',
      () => delete pod.status.containerStatuses[0].containerID,
    ],
    ['get secrets', () => (secrets = {})],
    ['has no key id', () => (secrets.root.data = {})],
    ['trusted CA', () => (secrets.ca.data.pem = btoa(makeCertificates().ca))],
  ])('give no token, and say "%s"', async (message, change) => {
    change();
    expect((await ask()).failure.message).toContain(message);
    expect(tokensSent()).toEqual([]);
  });

  it("require the StatefulSet's name in the certificate", async () => {
    pod.metadata.ownerReferences[0].name = 'other';
    expect((await ask({ app: 'other' })).failure.message).toContain(
      'not for other',
    );
    expect(tokensSent()).toEqual([]);
  });

  it('require the opt-in and repairs, whatever useAppSecrets allows', async () => {
    expect(await ask({ namespace: 'unlisted' })).toMatchObject({ status: 403 });
    expect((await ask({ namespace: 'viewed' })).failure.message).toContain(
      'requires repairs in namespace viewed',
    );
    expect([secretReads(), tokensSent()]).toEqual([[], []]);
  });

  it.each(['shop', 'shed'])(
    'need no create credential in %s',
    async namespace => {
      revoked = 'Bearer creating';
      await ask({ namespace });
      expect(tokensSent()).toEqual([TOKEN]);
    },
  );

  it('are named only if Consul rejects their token', async () => {
    expect((await ask()).tokenSecret).toBeUndefined();
    consulStatus = 403;
    expect((await ask()).tokenSecret).toContain('shop/root');
    expect((await ask({ app: 'listed' })).tokenSecret).toBeUndefined();
  });

  it.each([
    [200, 'ACL not found', ['own']],
    [403, 'Permission denied', ['own']],
    [403, 'ACL not found', ['own', 'management']],
  ])(
    'yield to an entry, which after %d "%s" has sent %j',
    async (status, body, sent) => {
      [consulStatus, consulBody] = [status, body];
      await ask({ app: 'listed' });
      expect([secretReads(), tokensSent()]).toEqual([[], sent]);
    },
  );
});
