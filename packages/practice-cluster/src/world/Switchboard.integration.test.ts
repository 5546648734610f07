import { createWorld } from '../createWorld';
import { readyCondition } from '../machinery/readyCondition';

const START = Date.parse('2026-11-22T09:00:00Z');

function prepare() {
  const world = createWorld({
    seed: 1,
    storage: true,
    now: START,
    settled: true,
  });
  const read = () => world.store.get('configmaps', 'kube-system', 'failures')!;
  const write = (data: Record<string, string>) =>
    world.store.update('configmaps', 'kube-system', 'failures', draft => {
      Object.assign(draft.data, data);
    });
  const ready = (node: string) =>
    readyCondition(world.store.get('nodes', undefined, node)!).status;
  return { ...world, read, write, ready };
}

describe('the ConfigMap of failures', () => {
  it('says how things stand at first', () => {
    expect(prepare().read().data).toEqual({
      'node-1': 'running',
      'node-2': 'running',
      'node-3': 'running',
      storage: 'on',
    });
  });

  it.each(['kubelet-stopped', 'power-cut', 'unplugged'])(
    'takes a node away and gives it back: %s',
    state => {
      const { clock, write, ready } = prepare();
      write({ 'node-2': state });
      clock.advance(40_000);
      expect(['node-1', 'node-2', 'node-3'].map(ready)).toEqual([
        'True',
        'Unknown',
        'True',
      ]);
      write({ 'node-2': 'running' });
      clock.advance(20_000);
      expect(ready('node-2')).toBe('True');
    },
  );

  it('goes from one failure to another', () => {
    const { clock, write, ready } = prepare();
    write({ 'node-2': 'unplugged' });
    write({ 'node-2': 'power-cut' });
    clock.advance(40_000);
    write({ 'node-2': 'running' });
    clock.advance(20_000);
    expect(ready('node-2')).toBe('True');
  });

  it('closes the port by which servers vote, and opens it', async () => {
    const { clock, store, runtime, write } = prepare();
    const [server] = store
      .list('pods', 'course')
      .filter(({ metadata }) => metadata.labels?.app === 'consul');
    const { nodeName } = server.spec;
    const leader = async () => {
      const answer = runtime.proxy('course', server.metadata.name, {
        method: 'GET',
        scheme: 'http',
        port: 8500,
        path: '/v1/status/leader',
        headers: {},
        body: new Uint8Array(),
      });
      clock.advance(1_000);
      const { body } = await answer;
      return Buffer.from(body).toString();
    };
    write({ [nodeName]: 'raft-blocked' });
    clock.advance(20_000);
    expect(await leader()).toBe('""');
    write({ [nodeName]: 'running' });
    clock.advance(20_000);
    expect(await leader()).toMatch(/:8300"$/);
  });

  it('switches the storage provider', () => {
    const { store, write } = prepare();
    write({ storage: 'off' });
    expect(store.list('storageclasses')).toEqual([]);
    write({ storage: 'on' });
    expect(store.list('storageclasses')).toHaveLength(1);
  });

  it('adds a node, which can fail like the others', () => {
    const { clock, read, write, ready } = prepare();
    write({ 'node-4': 'new', 'Node 5': 'new', storage: 'new' });
    clock.advance(60_000);
    expect(ready('node-4')).toBe('True');
    expect(read().data).toMatchObject({ 'node-4': 'running', storage: 'on' });
    expect(read().data).not.toHaveProperty('Node 5');
    write({ 'node-4': 'power-cut' });
    clock.advance(40_000);
    expect(ready('node-4')).toBe('Unknown');
  });

  it('puts back what it does not understand', () => {
    const { read, write } = prepare();
    write({ 'node-2': 'on fire', storage: 'maybe', 'node-9': 'power-cut' });
    expect(read().data).toEqual({
      'node-1': 'running',
      'node-2': 'running',
      'node-3': 'running',
      storage: 'on',
    });
  });
});
