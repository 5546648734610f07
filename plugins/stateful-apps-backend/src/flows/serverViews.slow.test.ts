import { ServerViewsView } from '@stateful-apps/backstage-plugin-common';
import { expectDescribed } from '../__testUtils__/openApi';
import { PracticeDriver } from '../__testUtils__/PracticeDriver';

const PATH = '/apps/{cluster}/{namespace}/{name}/server-views';

// Starting a backend takes seconds on a busy host.
jest.setTimeout(60_000);

describe('the views of the servers of a practice cluster', () => {
  let stage: PracticeDriver;

  async function views(): Promise<ServerViewsView> {
    const { status, body } = await stage.get('/server-views');
    expectDescribed(PATH, status, body);
    expect(status).toBe(200);
    return body;
  }

  const seen = ({ servers }: ServerViewsView) =>
    servers.map(({ members }) =>
      members?.map(({ status }) => status).join(' '),
    );

  afterEach(() => stage.stop());

  it('agree while healthy, and continue without a partitioned server', async () => {
    stage = await PracticeDriver.start(1, 'claim');
    const before = await views();
    expect(before.members).toEqual(before.servers.map(({ name }) => name));
    expect(seen(before)).toEqual(Array(3).fill('alive alive alive'));
    expect(before.comparedWith).toMatchObject({ leads: true });
    expect(before.differences).toEqual([]);
    expect(before.notTold).toEqual([]);

    const leader = before.comparedWith!.name;
    const pods = await stage.pods();
    const pod = pods.find(({ metadata }) => metadata.name === leader);
    const node = pod!.spec!.nodeName as string;
    await stage.act({ kind: 'node', verb: 'unplug', node });
    await stage.pass(20_000);
    const after = await views();
    expect(after.notTold).toEqual([
      { servers: [leader], why: expect.stringContaining('Cannot reach') },
    ]);
    const others = after.servers.filter(({ name }) => name !== leader);
    const next = after.comparedWith!.name;
    expect(next).not.toBe(leader);
    for (const server of others) {
      expect(server.leader).toBe(next);
      expect(server.members).toContainEqual({
        name: leader,
        status: expect.stringMatching(/failed|left/),
      });
    }
  });

  it('distinguish the survivor from the empty servers after quorum loss', async () => {
    stage = await PracticeDriver.start(1, 'container');
    const { name: survivor } = (await views()).comparedWith!;
    const lost = (await stage.pods())
      .map(({ metadata }) => metadata.name)
      .filter(name => name !== survivor);
    await stage.act({ kind: 'delete-pods', pods: lost, graceSeconds: 0 });
    await stage.pass(20_000);
    const { comparedWith, servers, differences } = await views();
    expect(comparedWith).toEqual({ name: survivor, leads: false });
    for (const { name, leader, peers } of servers) {
      expect({ name, leader, peers: peers?.length }).toEqual({
        name,
        leader: '',
        peers: name === survivor ? 3 : 0,
      });
    }
    expect(differences[0]).toMatchObject({
      reason: 'Empty',
      servers: lost.map(name => Number(name.split('-').pop())),
    });

    // Gossip has new servers under their names by now; the survivor still counts the old ones.
    await stage.pass(90_000);
    const later = await views();
    const mourner = later.servers.find(({ name }) => name === survivor);
    expect(mourner?.peers?.map(({ name }) => name)).toEqual(
      later.servers.map(({ name }) => name),
    );
    expect(later.differences.map(({ reason }) => reason)).toEqual([
      'Empty',
      'VoterUnseen',
    ]);
  });
});
