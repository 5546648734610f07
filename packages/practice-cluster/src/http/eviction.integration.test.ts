import { startTestCluster, TestCluster } from './testing/startTestCluster';

const READY = {
  podIP: '10.244.1.2',
  conditions: [{ type: 'Ready', status: 'True' }],
};

describe('evictions', () => {
  let cluster: TestCluster;

  beforeEach(async () => {
    cluster = await startTestCluster();
    cluster.createPod('web-0', READY);
  });
  afterEach(() => cluster.close());

  const evict = (name: string, eviction: object = {}) =>
    cluster.ask('POST', `/api/v1/namespaces/course/pods/${name}/eviction`, {
      body: {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name },
        ...eviction,
      },
    });
  const isEnding = (name: string) =>
    cluster.store.get('pods', 'course', name)?.metadata.deletionTimestamp !==
    undefined;

  function addBudget(name: string, disruptionsAllowed: number) {
    cluster.store.create('poddisruptionbudgets', {
      metadata: { name, namespace: 'course' } as any,
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'web' } } },
      status: {
        observedGeneration: 1,
        currentHealthy: 1 + disruptionsAllowed,
        desiredHealthy: 1,
        disruptionsAllowed,
      },
    });
  }

  it('delete pods that no budget covers', async () => {
    expect(
      await evict('web-0', { deleteOptions: { dryRun: ['All'] } }),
    ).toEqual(expect.objectContaining({ status: 201 }));
    expect(isEnding('web-0')).toBe(false);
    expect(await evict('web-0')).toMatchObject({
      status: 201,
      body: { kind: 'Status', status: 'Success' },
    });
    expect(isEnding('web-0')).toBe(true);
  });

  it('are refused by a budget that allows no more, which is named', async () => {
    addBudget('two-at-least', 1);
    cluster.createPod('web-1', READY);
    expect((await evict('web-0')).status).toBe(201);
    expect(await evict('web-1')).toMatchObject({
      status: 429,
      body: {
        reason: 'TooManyRequests',
        message:
          "Cannot evict pod as it would violate the pod's disruption budget.",
        details: {
          causes: [
            {
              reason: 'DisruptionBudget',
              message: expect.stringContaining('two-at-least'),
            },
          ],
        },
      },
    });
    expect(isEnding('web-1')).toBe(false);
  });

  it('take away what is not ready while enough others are', async () => {
    addBudget('one', 0);
    cluster.createPod('starting');
    expect((await evict('starting')).status).toBe(201);
  });

  it('fail where two budgets cover a pod', async () => {
    addBudget('one', 1);
    addBudget('another', 1);
    expect(await evict('web-0')).toMatchObject({
      status: 500,
      body: { message: expect.stringContaining('more than one') },
    });
  });

  it('are of the pod in the path', async () => {
    const other = { metadata: { name: 'web-1' } };
    expect((await evict('web-0', other)).status).toBe(400);
    expect((await evict('none')).status).toBe(404);
  });
});
