import { openWatch } from './testing/openWatch';
import { startTestCluster, TestCluster } from './testing/startTestCluster';

const DEPLOYMENTS = '/apis/apps/v1/namespaces/course/deployments';
const AGGREGATED =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';

describe('resources that are always empty', () => {
  let cluster: TestCluster;

  beforeEach(async () => {
    cluster = await startTestCluster({ bookmarkIntervalMs: 20 });
  });
  afterEach(() => cluster.close());

  it('are listed, as objects and as Tables', async () => {
    const { status, body } = await cluster.ask('GET', DEPLOYMENTS);
    expect(status).toBe(200);
    expect(body).toEqual({
      kind: 'DeploymentList',
      apiVersion: 'apps/v1',
      metadata: { resourceVersion: cluster.store.resourceVersion },
      items: [],
    });
    const table = await cluster.ask('GET', DEPLOYMENTS, {
      accept: 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json',
    });
    expect(table.body).toMatchObject({ kind: 'Table', rows: [] });
  });

  it('are watched, and tell how far the cluster is', async () => {
    const watch = await openWatch(
      cluster,
      `${DEPLOYMENTS}?watch=true&allowWatchBookmarks=true`,
    );
    expect(await watch.next()).toEqual({
      type: 'BOOKMARK',
      object: {
        kind: 'Deployment',
        apiVersion: 'apps/v1',
        metadata: { resourceVersion: cluster.store.resourceVersion },
      },
    });
    watch.leave();
  });

  it('have no object, and refuse every write', async () => {
    const one = `${DEPLOYMENTS}/web`;
    expect(await cluster.ask('GET', one)).toMatchObject({
      status: 404,
      body: { message: 'deployments.apps "web" not found' },
    });
    for (const [method, path] of [
      ['POST', DEPLOYMENTS],
      ['DELETE', DEPLOYMENTS],
      ['PUT', one],
      ['PATCH', one],
      ['DELETE', one],
    ]) {
      const { body } = await cluster.ask(method, path, {
        body: { metadata: { name: 'web' } },
      });
      expect(body).toMatchObject({
        status: 'Failure',
        reason: 'MethodNotAllowed',
        message:
          'the server does not allow this method on the requested resource',
        code: 405,
      });
    }
  });

  it('are discovered, each in its version and for reading only', async () => {
    const apps = await cluster.ask('GET', '/apis/apps/v1');
    expect(apps.body.resources).toContainEqual({
      name: 'deployments',
      singularName: 'deployment',
      namespaced: true,
      kind: 'Deployment',
      verbs: ['get', 'list', 'watch'],
      shortNames: ['deploy'],
      categories: ['all'],
    });
    const version = { groupVersion: 'autoscaling/v2', version: 'v2' };
    const group = await cluster.ask('GET', '/apis/autoscaling');
    expect(group.body.preferredVersion).toEqual(version);
    const second = await cluster.ask('GET', '/apis/autoscaling/v2');
    expect(second.body.resources).toHaveLength(1);
    const first = await cluster.ask('GET', '/apis/autoscaling/v1');
    expect(first.status).toBe(404);
    const all = await cluster.ask('GET', '/apis', { accept: AGGREGATED });
    expect(all.body.items).toContainEqual({
      metadata: { name: 'autoscaling' },
      versions: [expect.objectContaining({ version: 'v2' })],
    });
  });
});
