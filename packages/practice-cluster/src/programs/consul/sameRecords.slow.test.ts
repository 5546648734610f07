import { join } from 'node:path';
import { Readable } from 'node:stream';
import { ConsulObserver } from '../../world/testing/ConsulObserver';
import { TestCluster } from '../../world/testing/TestCluster';
import { recoverStaleServer } from '../../world/testing/recoverStaleServer';

const PLUGINS = join(__dirname, '../../../../../plugins');
/** The plugin's real comparison. It is loaded by path, because this package may not import the plugins. */
const { digestRecords } = jest.requireActual(
  join(PLUGINS, 'kubernetes-backend-module-stateful-apps/src/consul/digests'),
);
const { compareRecords } = jest.requireActual(
  join(PLUGINS, 'stateful-apps-backend/src/operations/actions/verify'),
);

async function linesOf(cluster: TestCluster, pod: string) {
  const { exitCode, stdout } = await digestRecords(
    async ({ path, query }: any, take: (response: Readable) => unknown) => {
      const question = `/v1/${path.join('/')}?${new URLSearchParams(query)}`;
      const { status, headers, body } = await cluster.request(pod, question);
      const lower = Object.entries(headers).map(([name, value]) => [
        name.toLowerCase(),
        value,
      ]);
      return take(
        Object.assign(Readable.from([body]), {
          statusCode: status,
          headers: Object.fromEntries(lower),
        }),
      );
    },
  );
  expect(exitCode).toBe(0);
  return new Set<string>(stdout.split('\n'));
}

/** Queries both servers concurrently. */
async function compare(cluster: TestCluster, one: string, other: string) {
  const [first, second] = await Promise.all(
    [one, other].map(pod => linesOf(cluster, pod)),
  );
  return compareRecords(first, second);
}

describe('the records of two servers', () => {
  it('are seen to be the same while clients write and delete all the time', async () => {
    const cluster = new TestCluster(1).settled();
    const consul = new ConsulObserver(cluster, 'consul');
    const [one, other] = consul.names();
    let writes = 0;
    const write = () => {
      writes += 1;
      const method = writes % 3 === 0 ? 'DELETE' : 'PUT';
      const path = `/v1/kv/course/${writes % 7}`;
      const body = Buffer.from(`${writes}`);
      void cluster.core.runtime.proxy('course', one, {
        method,
        path,
        body,
        scheme: 'http',
        port: 8500,
        headers: {},
      });
      cluster.clock.after(30, write);
    };
    write();
    cluster.advance(1);
    expect([...(await compare(cluster, one, other))]).toEqual([
      ['nodes', 'same'],
      ['services', 'same'],
      ['keys and values', 'same'],
    ]);
    expect(writes).toBeGreaterThan(30);
  });

  it('are seen to be others where two histories have grown, though raft has noticed nothing', async () => {
    const scene = await recoverStaleServer(1);
    const { cluster, machines, consul, stale, lost, nodes } = scene;
    machines.start(nodes.lost);
    cluster.advance(180);
    await consul.put(stale, 'later', 'both');
    expect(await consul.get(lost, 'later')).toBe('both');
    const compared = await compare(cluster, stale, lost);
    expect(compared.get('keys and values')).toBe('different');
  });
});
