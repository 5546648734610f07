import { PracticeClusterStage } from '../PracticeClusterStage';

/** A stage, and a function that runs a script on it. */
async function prepare() {
  const stage = new PracticeClusterStage(1, 'container');
  const type = async (script: string) => {
    let isOver = false;
    const typed = stage.type(script).finally(() => {
      isOver = true;
    });
    while (!isOver) await stage.pass(100);
    return typed;
  };
  return { stage, type };
}

describe('the terminal of a person', () => {
  it('keeps files from one command to the next', async () => {
    const { type } = await prepare();
    const save = 'tar -C /consul/data -czf - raft node-id';
    await type(`kubectl -n course exec consul-0 -- ${save} > data.tar.gz`);
    expect(await type('tar -tzf data.tar.gz | grep node-id')).toEqual({
      code: 0,
      output: 'node-id\n',
    });
    expect((await type('tar -tzf data.tar.gz | grep nothing')).code).toBe(1);
  });

  it('restarts two servers at the same time, and waits for both', async () => {
    const { stage, type } = await prepare();
    const end = (pod: string) =>
      `kubectl -n course exec ${pod} -- sh -c 'kill -QUIT $(pidof consul)'`;
    const { code } = await type(
      `${end('consul-0')} & ${end('consul-1')} & wait`,
    );
    expect(code).toBe(0);
    await stage.pass(2_000);
    const pods = await stage.pods();
    expect(
      pods.map(({ status }) => status.containerStatuses[0].restartCount),
    ).toEqual([1, 1, 0]);
  });

  it('waits for pods that are deleted, and for those that come', async () => {
    const { stage, type } = await prepare();
    const before = (await stage.pods()).map(({ metadata }) => metadata.uid);
    await type('kubectl -n course delete pod consul-0 consul-1 consul-2');
    const left = (await stage.pods()).map(({ metadata }) => metadata.uid);
    expect(left.filter(uid => before.includes(uid))).toEqual([]);
    await type('kubectl -n course rollout status statefulset/consul');
    expect(await stage.pods()).toHaveLength(3);
  });

  it('says what a server or kubectl refuses', async () => {
    const { type } = await prepare();
    const path = '/api/v1/namespaces/course/pods/consul-0:8500/proxy/v1/nope';
    expect(await type(`kubectl get --raw ${path}`)).toMatchObject({
      code: 1,
      output: expect.stringContaining('the server answers 404'),
    });
    expect(await type('kubectl -n course exec nobody -- ls')).toEqual({
      code: 1,
      output: 'Error from server: pods "nobody" not found\n',
    });
    expect((await type('kubectl explain pods')).output).toContain(
      'there is no "kubectl explain" here',
    );
  });
});
