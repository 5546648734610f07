import { mockCredentials } from '@backstage/backend-test-utils';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { ServerResponse } from 'node:http';
import { resolve } from 'node:path';
import { startStack } from '../__testUtils__/startStack';
import { startUpstream } from '../__testUtils__/startUpstream';

jest.setTimeout(60_000);

const PATH =
  '/clusters/one/backup/namespaces/course/pods/consul-0/snapshot?app=consul&uid=uid-1&scheme=http&port=8500&stale=false';

describe('the snapshot route', () => {
  let upstream: Awaited<ReturnType<typeof startUpstream>>;
  let stack: Awaited<ReturnType<typeof startStack>>;
  let snapshot: (response: ServerResponse) => void;

  beforeAll(async () => {
    upstream = await startUpstream();
    upstream.answer = ({ url = '' }, response) => {
      if (url.includes('/v1/snapshot')) return snapshot(response);
      const self = {
        Config: { NodeID: 'n', Version: '1.22.5', Datacenter: 'dc2' },
        DebugConfig: { ACLsEnabled: false, VersionMetadata: 'ent' },
      };
      const pod = {
        metadata: { uid: 'uid-1' },
        spec: { containers: [] },
        status: {},
      };
      return response.end(JSON.stringify(url.includes('/self') ? self : pod));
    };
    const consul = [{ namespace: 'course', name: 'acl', snapshotToken: 'key' }];
    stack = await startStack({
      clusters: ['one', 'two'].map(name => ({
        name,
        url: upstream.url,
        authProvider: 'test',
      })),
      config: {
        permission: { enabled: true },
        statefulApps: {
          clusters: [
            { name: 'one', consul: consul.map(it => ({ ...it, ca: 'a CA' })) },
          ],
          backups: {
            enabled: true,
            clusters: [
              { name: 'one', namespaces: ['course'], serviceAccountToken: 'b' },
            ],
          },
        },
      },
    });
  });
  beforeEach(() => {
    upstream.seen.length = 0;
    snapshot = response =>
      response.writeHead(200, { 'X-Consul-Index': '42' }).end('bytes');
  });
  afterAll(async () => {
    await stack.stop();
    await upstream.stop();
  });

  const errorOf = async (path: string) =>
    (await (await stack.send('GET', path)).json()).error;

  it('sends the head, the snapshot and its digest, with the backup credential', async () => {
    const response = await stack.send('GET', PATH.replace('false', 'true'));
    const body = Buffer.from(await response.arrayBuffer());
    const end = body.indexOf('\n');
    expect(JSON.parse(body.toString('utf8', 0, end))).toEqual({
      index: 42,
      nodeId: 'n',
      version: '1.22.5',
      edition: 'enterprise',
      datacenter: 'dc2',
      acl: false,
    });
    const digest = createHash('sha256').update('bytes').digest();
    expect(body.subarray(end + 1)).toEqual(
      Buffer.concat([Buffer.from('bytes'), digest]),
    );
    expect(upstream.seen.map(({ url }) => url)).toContain(
      '/api/v1/namespaces/course/pods/http:consul-0:8500/proxy/v1/snapshot?stale=',
    );
    for (const { method, headers } of upstream.seen) {
      expect([method, headers.authorization]).toEqual(['GET', 'Bearer b']);
    }
  });

  it('breaks off if the snapshot does', async () => {
    let cut = () => {};
    snapshot = response => {
      response.write('the first half');
      cut = () => response.destroy();
    };
    const response = await stack.send('GET', PATH);
    expect(response.status).toBe(200);
    cut();
    await expect(response.arrayBuffer()).rejects.toThrow();
  });

  it('refuses a pod that was replaced', async () => {
    expect(await errorOf(PATH.replace('uid-1', 'uid-0'))).toMatchObject({
      reason: 'conflict',
    });
  });

  it.each([
    [
      '/course/',
      '/kube-system/',
      'forbidden',
      /backups.clusters allows: course/,
    ],
    [
      '/one/',
      '/two/',
      'forbidden',
      /add the cluster to statefulApps.backups.clusters/,
    ],
    ['app=consul', 'app=acl', 'untrusted', /tokens are not sent without TLS/],
  ])('sends nothing with %s as %s', async (from, to, reason, message) => {
    expect(await errorOf(PATH.replace(from, to))).toMatchObject({
      reason,
      message: expect.stringMatching(message),
    });
    expect(upstream.seen).toEqual([]);
  });

  it('refuses users', async () => {
    const authorization = mockCredentials.user.header();
    const response = await stack.send('GET', PATH, { authorization });
    expect(response.status).toBe(403);
    expect(upstream.seen).toEqual([]);
  });
});

it('has a role that can neither exec nor delete', () => {
  const file = resolve(__dirname, '../../../../docs/rbac/backup.yaml');
  const rules = readFileSync(file, 'utf8').match(/(?<=resources: ).*\n.*/g);
  expect(rules?.map(rule => rule.replace(/\s+/g, ' '))).toEqual([
    '[pods] verbs: [get]',
    '[pods/proxy] verbs: [get]',
    '[pods/portforward] verbs: [get, create]',
  ]);
});
