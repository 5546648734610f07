import { openWatch } from './testing/openWatch';
import { startTestCluster, TestCluster } from './testing/startTestCluster';

const MAPS = '/api/v1/namespaces/course/configmaps';
const SETS = '/apis/apps/v1/namespaces/course/statefulsets';

describe('dry run', () => {
  let cluster: TestCluster;

  beforeEach(async () => {
    cluster = await startTestCluster();
    // The namespace gets its ServiceAccount.
    cluster.advance(1);
    await cluster.ask('POST', MAPS, {
      body: { metadata: { name: 'c' }, data: { a: '1' } },
    });
  });
  afterEach(() => cluster.close());

  const template = {
    metadata: { labels: { app: 'web' } },
    spec: { containers: [{ name: 'nginx', image: 'nginx' }] },
  };

  it.each([
    ['POST', MAPS, { metadata: { name: 'd' } }, 'application/json', 201],
    ['PUT', `${MAPS}/c`, { metadata: { name: 'c' } }, 'application/json', 200],
    [
      'PATCH',
      `${MAPS}/c`,
      { data: { a: '2' } },
      'application/merge-patch+json',
      200,
    ],
    [
      'PATCH',
      `${MAPS}/c`,
      { data: { a: '2' } },
      'application/strategic-merge-patch+json',
      200,
    ],
    [
      'PATCH',
      `${MAPS}/c`,
      [{ op: 'remove', path: '/data' }],
      'application/json-patch+json',
      200,
    ],
    [
      'PATCH',
      `${MAPS}/e`,
      { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'e' } },
      'application/apply-patch+yaml',
      201,
    ],
    ['DELETE', `${MAPS}/c`, undefined, 'application/json', 200],
    ['DELETE', '/api/v1/namespaces/course', undefined, 'application/json', 200],
    ['DELETE', MAPS, undefined, 'application/json', 200],
  ])(
    '%s %s keeps and tells nothing',
    async (method, path, body, type, status) => {
      const before = cluster.store.resourceVersion;
      const watch = await openWatch(
        cluster,
        `${MAPS}?watch=1&resourceVersion=${before}`,
      );
      const answer = await cluster.ask(
        method,
        `${path}?dryRun=All&fieldManager=me`,
        { body, type },
      );
      expect(answer.status).toBe(status);
      cluster.advance(1_000);
      expect(cluster.store.get('configmaps', 'course', 'c')?.data).toEqual({
        a: '1',
      });
      expect(cluster.store.resourceVersion).toBe(before);
      await cluster.ask('POST', MAPS, { body: { metadata: { name: 'next' } } });
      expect((await watch.next()).object.metadata.name).toBe('next');
      watch.leave();
    },
  );

  it('answers with all that a real write would have, but a resourceVersion', async () => {
    const { body } = await cluster.ask('POST', `${SETS}?dryRun=All`, {
      body: {
        metadata: { name: 'web' },
        spec: { selector: { matchLabels: { app: 'web' } }, template },
      },
    });
    expect(body).toMatchObject({
      metadata: { namespace: 'course', generation: 1 },
      spec: { replicas: 1, podManagementPolicy: 'OrderedReady' },
    });
    expect(body.metadata.uid).toMatch(/^[0-9a-f-]{36}$/);
    expect(body.metadata.creationTimestamp).toBe('2026-01-01T00:00:00Z');
    expect(body.metadata.managedFields).toHaveLength(1);
    expect(body.metadata.resourceVersion).toBeUndefined();
    const service = await cluster.ask(
      'POST',
      '/api/v1/namespaces/course/services?dryRun=All',
      { body: { metadata: { name: 's' }, spec: { ports: [{ port: 80 }] } } },
    );
    expect(service.body.spec.clusterIP).toMatch(/^10\.96\./);
    const namespace = await cluster.ask(
      'DELETE',
      '/api/v1/namespaces/course?dryRun=All',
    );
    expect(namespace.body.status.phase).toBe('Terminating');
  });

  it('checks as a real write does', async () => {
    const taken = await cluster.ask('POST', `${MAPS}?dryRun=All`, {
      body: { metadata: { name: 'c' } },
    });
    expect(taken.status).toBe(409);
    const invalid = await cluster.ask('POST', `${SETS}?dryRun=All`, {
      body: { metadata: { name: 'web' }, spec: { template } },
    });
    expect(invalid.status).toBe(422);
    const nowhere = await cluster.ask(
      'POST',
      `${MAPS.replace('course', 'nope')}?dryRun=All`,
      { body: { metadata: { name: 'd' } } },
    );
    expect(nowhere.body.message).toBe('namespaces "nope" not found');
    for (const [method, path, kind] of [
      ['POST', MAPS, 'Create'],
      ['PUT', `${MAPS}/c`, 'Update'],
      ['DELETE', `${MAPS}/c`, 'Delete'],
    ]) {
      const unknown = await cluster.ask(method, `${path}?dryRun=Some`, {
        body: method === 'DELETE' ? undefined : { metadata: { name: 'c' } },
      });
      expect(unknown).toMatchObject({
        status: 422,
        body: {
          message: `${kind}Options.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["Some"]: supported values: "All"`,
        },
      });
    }
    expect(cluster.store.list('configmaps')).toHaveLength(1);
  });
});
