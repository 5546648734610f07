import {
  RepairObjectRef,
  RepairResource,
  RepairTarget,
} from '@stateful-apps/backstage-plugin-node';
import {
  PracticeCluster,
  STANDARD_RULES,
  startPracticeCluster,
} from 'practice-cluster';
import { gunzipSync } from 'node:zlib';
import { freePort } from './__testUtils__/freePort';
import { rulesOf } from './__testUtils__/rulesOf';
import { startGateway } from './__testUtils__/startGateway';
import { RepairGatewayClient } from './RepairGatewayClient';

jest.setTimeout(60_000);

const SERVERS = ['consul-0', 'consul-1', 'consul-2'];
const ref = (resource: RepairResource, name: string): RepairObjectRef => ({
  ...{ cluster: 'practice', resource, namespace: 'course', name },
});

async function whole(chunks: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const list: Uint8Array[] = [];
  for await (const chunk of chunks) list.push(chunk);
  return Buffer.concat(list);
}

describe('RepairGatewayClient', () => {
  let cluster: PracticeCluster;
  let stack: Awaited<ReturnType<typeof startGateway>>;
  let gateway: RepairGatewayClient;

  beforeAll(async () => {
    cluster = await startPracticeCluster({
      moreTokens: [
        {
          token: 'repairing',
          user: 'system:serviceaccount:backstage:stateful-apps-repair',
          groups: ['system:serviceaccounts', 'system:authenticated'],
          rules: [
            // Kubernetes binds it to everyone.
            ...STANDARD_RULES.discovery,
            ...(await rulesOf('repair.yaml', 'stateful-apps-repair', [
              'course',
            ])),
          ],
        },
      ],
    });
    const port = await freePort();
    stack = await startGateway({
      // With the real services answers are compressed, and tokens are real.
      real: true,
      clusters: [{ name: 'practice', url: cluster.url, authProvider: 'test' }],
      config: {
        backend: {
          baseUrl: `http://127.0.0.1:${port}`,
          listen: { host: '127.0.0.1', port },
          database: { client: 'better-sqlite3', connection: ':memory:' },
        },
        permission: { enabled: true },
        statefulApps: {
          repair: {
            enabled: true,
            clusters: [
              {
                name: 'practice',
                namespaces: ['course'],
                serviceAccountToken: 'repairing',
              },
            ],
          },
        },
      },
    });
    gateway = stack.repairGateway;
  });
  afterAll(async () => {
    await stack.stop();
    await cluster.close();
  });

  const target = async (pod: string): Promise<RepairTarget> => {
    const { metadata, status }: any = await gateway.getObject(ref('pods', pod));
    const [{ name, containerID }] = status.containerStatuses;
    return {
      ...{ cluster: 'practice', namespace: 'course', pod },
      podUid: metadata.uid,
      container: name,
      containerId: containerID,
      dataPath: '/consul/data',
    };
  };

  it('reviews the RBAC permissions of its credential', async () => {
    const may = async (verb: string, resource: string, name?: string) => {
      const where = { cluster: 'practice', namespace: 'course' };
      const group = resource === 'statefulsets' ? 'apps' : '';
      const right = { verb, group, resource, name };
      return (await gateway.reviewAccess(where, right)).allowed;
    };
    expect(await may('delete', 'pods')).toBe(true);
    expect(await may('patch', 'statefulsets', 'consul')).toBe(true);
    expect(await may('delete', 'services', 'consul')).toBe(false);
  });

  it('writes a key through one server and reads it with all, which have the same records', async () => {
    const value = 'a-value';
    const servers = await Promise.all(SERVERS.map(target));
    const [first] = servers;
    const write = { command: 'write-marker', value } as const;
    expect(await gateway.run(first, write)).toMatchObject({ exitCode: 0 });
    const digests = new Set<string>();
    for (const server of servers) {
      const read = { command: 'read-marker', value } as const;
      expect(await gateway.run(server, read)).toMatchObject({ exitCode: 0 });
      const other = { ...read, value: 'another' };
      expect((await gateway.run(server, other)).exitCode).not.toBe(0);
      const digest = await gateway.run(server, { command: 'digest-records' });
      expect(digest.exitCode).toBe(0);
      digests.add(digest.stdout);
    }
    expect(digests.size).toBe(1);
    expect(
      await gateway.run(first, { command: 'delete-marker' }),
    ).toMatchObject({ exitCode: 0 });
    const after = await gateway.run(first, { command: 'digest-records' });
    expect(digests).not.toContain(after.stdout);
  });

  it('saves data and a snapshot, and restores the snapshot only if it arrived complete', async () => {
    const server = await target('consul-0');
    const data = await whole(gateway.save(server, 'data'));
    expect(gunzipSync(data).includes('node-id')).toBe(true);
    const snapshot = await whole(gateway.save(server, 'snapshot'));
    const marker = { command: 'write-marker', value: 'later' } as const;
    await gateway.run(server, marker);
    const read = () =>
      gateway.run(server, { command: 'read-marker', value: 'later' });
    await expect(
      gateway.load(
        server,
        'snapshot',
        (async function* breaks() {
          yield snapshot;
          throw new Error('The backup cannot be read.');
        })(),
      ),
    ).rejects.toThrow('The backup cannot be read.');
    expect(await read()).toMatchObject({ exitCode: 0 });
    await gateway.load(
      server,
      'snapshot',
      (async function* once() {
        yield snapshot;
      })(),
    );
    expect((await read()).exitCode).not.toBe(0);
    // There is a server already.
    await expect(
      gateway.load(
        server,
        'data',
        (async function* once() {
          yield data;
        })(),
      ),
    ).rejects.toMatchObject({
      reason: 'invalid',
      message: expect.stringContaining('data already'),
    });
  });

  it('changes objects only if their preconditions match', async () => {
    const lease = ref('leases', 'consul-repair');
    expect(await gateway.getObject(lease)).toBeUndefined();
    const body = {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { namespace: 'course', name: lease.name },
      spec: { holderIdentity: 'one' },
    };
    const made: any = await gateway.createObject(lease, body);
    const conflict = { reason: 'conflict' };
    await expect(gateway.createObject(lease, body)).rejects.toMatchObject(
      conflict,
    );
    const take = (holderIdentity: string) =>
      gateway.patchObject(lease, {
        metadata: { resourceVersion: made.metadata.resourceVersion },
        spec: { holderIdentity },
      });
    expect(await take('two')).toMatchObject({
      spec: { holderIdentity: 'two' },
    });
    await expect(take('three')).rejects.toMatchObject(conflict);
    const uid = 'another';
    await expect(
      gateway.patchObject(ref('statefulsets', 'consul'), {
        metadata: { uid },
        spec: { replicas: 0 },
      }),
    ).rejects.toMatchObject(conflict);
    const pod = ref('pods', 'consul-2');
    await expect(gateway.deleteObject(pod, { uid })).rejects.toMatchObject(
      conflict,
    );
    await expect(
      gateway.deleteObject(ref('pods', 'consul-9'), { uid }),
    ).rejects.toMatchObject({ reason: 'not-found' });
  });
});
