import { recoverStaleServer } from '../../world/testing/recoverStaleServer';

describe.each([1, 2, 3])('a server that nobody has fenced, seed %i', seed => {
  it('comes back with its old data, and everything looks well: the two tell different things for ever', async () => {
    const scene = await recoverStaleServer(seed);
    const { cluster, machines, consul, stale, lost, nodes } = scene;
    machines.start(nodes.lost);
    cluster.advance(180);
    const health = await cluster.request(
      stale,
      '/v1/operator/autopilot/health',
    );
    const { Healthy, Servers } = JSON.parse(health.text);
    expect([Healthy, Servers.length]).toEqual([true, 2]);
    const [one, two] = [
      (await consul.view(stale))!,
      (await consul.view(lost))!,
    ];
    expect(two.leader).toBe(one.leader);
    expect([two.term, two.lastIndex]).toEqual([one.term, one.lastIndex]);
    expect(await scene.staleRead(stale)).toBe('of the survivor');
    expect(await scene.staleRead(lost)).toBe('of the majority');
    await consul.put(stale, 'later', 'both');
    expect(await consul.get(lost, 'later')).toBe('both');
    expect(await scene.staleRead(lost)).toBe('of the majority');
  });

  it('has what the survivor has where its claim went first', async () => {
    const scene = await recoverStaleServer(seed);
    const { cluster, machines, consul, lost, nodes } = scene;
    cluster.store.delete('persistentvolumeclaims', 'course', `data-${lost}`);
    cluster.deletePod(lost, { force: true });
    machines.start(nodes.lost);
    cluster.advance(180);
    expect((await consul.view(lost))!.servers).toBe(2);
    expect(await scene.staleRead(lost)).toBe('of the survivor');
  });
});
