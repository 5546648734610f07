import { FixtureName, loadFixture } from '../../../__fixtures__';
import { AppInputs, ConsulProbe, ServerViews } from '../../../common';
import { compareServerViews } from './compareServerViews';

/** Compares the server views of a recorded cluster after modifying them. */
function compare(
  name: FixtureName,
  change: (probes: ConsulProbe[], inputs: AppInputs) => void = () => {},
): ServerViews {
  const inputs = loadFixture(name);
  const probes = inputs.pods.flatMap(pod => {
    const probe = inputs.probes.get(pod.uid);
    return probe?.kind === 'consul' ? [probe] : [];
  });
  probes.sort((a, b) => (a.nodeName! < b.nodeName! ? -1 : 1));
  change(probes, inputs);
  return compareServerViews(inputs);
}

const seen = ({ servers }: ServerViews) =>
  servers.map(({ members }) => members?.map(({ status }) => status).join(' '));
const reasons = ({ differences }: ServerViews) =>
  differences.map(({ reason, servers }) => [reason, ...servers]);
const sentences = ({ differences }: ServerViews) =>
  differences.map(({ sentence }) => sentence);

/** Partitions a server: it and the others see each other as failed. */
function cutOff(probes: ConsulProbe[], cut: number) {
  const { nodeId } = probes[cut];
  probes.forEach((probe, index) => {
    for (const member of probe.members!) {
      const isIt = member.nodeId === nodeId;
      if (member.role === 'server' && isIt !== (index === cut)) {
        member.status = 'failed';
      }
    }
  });
}

describe('compareServerViews', () => {
  it('lists what each server of a healthy cluster reports', () => {
    const views = compare('consul-healthy');
    const names = [0, 1, 2].map(ordinal => `consul-headless-${ordinal}`);
    expect(views.members).toEqual(names);
    expect(seen(views)).toEqual(Array(3).fill('alive alive alive'));
    expect(views.otherClients).toBe(1);
    expect(views.servers[1]).toEqual({
      ordinal: 1,
      name: 'consul-headless-1',
      at: '2026-11-22T14:34:04Z',
      members: names.map(name => ({ name, status: 'alive' })),
      state: 'follower',
      leader: 'consul-headless-0',
      term: 2,
      lastIndex: 28,
      lastTerm: 2,
      peers: names.map(name => ({ name, voter: true })),
    });
    expect(views.comparedWith).toEqual({ name: names[0], leads: true });
    expect(views.differences).toEqual([]);
    expect(views.notTold).toEqual([]);
  });

  it('distinguishes the survivor from the empty servers, without a leader', () => {
    const views = compare('consul-quorum-lost-survivor-has-data');
    expect(views.comparedWith).toEqual({ name: 'consul-0', leads: false });
    expect(views.servers.map(({ leader }) => leader)).toEqual(['', '', '']);
    expect(views.servers.map(({ peers }) => peers?.length)).toEqual([3, 0, 0]);
    expect(reasons(views)).toEqual([
      ['Empty', 1, 2],
      ['VoterUnseen', 0],
    ]);
    expect(sentences(views)).toEqual([
      'consul-1 and consul-2 are empty: they have no Raft peers and no log.',
      expect.stringMatching(
        /^consul-0 has voters in Raft that no server sees as alive: .* at 10\.244\.2\.9 and .* at 10\.244\.1\.10\.$/,
      ),
    ]);
  });

  it('shows which servers list a member at the address of its previous pod', () => {
    const views = compare('consul-persistent-one-lost');
    expect(views.servers[0].members?.[1]).toEqual({
      name: 'consul-persistent-1',
      status: 'alive',
      address: '10.244.2.14',
    });
    expect(reasons(views)).toEqual([
      ['LeaderUnheard', 1],
      ['KnownElsewhere', 0, 2],
    ]);
  });

  it('shows a partition from both sides', () => {
    const views = compare('consul-healthy', probes => {
      cutOff(probes, 2);
      probes[2].leader = '';
      probes[2].raft = { ...probes[2].raft!, state: 'Candidate', term: 7 };
    });
    expect(seen(views)).toEqual([
      'alive alive failed',
      'alive alive failed',
      'failed failed alive',
    ]);
    expect(sentences(views)).toEqual([
      'consul-headless-2 reports no leader; the other servers report consul-headless-0.',
      'consul-headless-2 is in term 7, consul-headless-0 in term 2.',
      'consul-headless-0 and consul-headless-1 see consul-headless-0 as alive; consul-headless-2 sees it as failed.',
      'consul-headless-0 and consul-headless-1 see consul-headless-1 as alive; consul-headless-2 sees it as failed.',
      'consul-headless-0 and consul-headless-1 see consul-headless-2 as failed; consul-headless-2 sees it as alive.',
    ]);
    // The minority is marked, whatever it reports.
    for (const { servers } of views.differences) expect(servers).toEqual([2]);
  });

  it('finds two leaders, and who follows whom', () => {
    const views = compare('consul-healthy', probes => {
      const [address] = probes[0].peers!;
      const { address: own } = probes[2].raftServers!.find(
        ({ nodeId }) => nodeId === probes[2].nodeId,
      )!;
      expect(address).toBe(own);
      probes[2].leader = own;
      probes[2].raft = { ...probes[2].raft!, state: 'Leader', term: 3 };
    });
    expect(views.comparedWith).toEqual({
      name: 'consul-headless-2',
      leads: true,
    });
    expect(reasons(views)).toEqual([
      ['TwoLeaders', 0, 2],
      ['ViewsDisagree', 0, 1],
      ['OtherTerm', 0],
      ['OtherTerm', 1],
    ]);
    expect(sentences(views)[1]).toBe(
      'The servers report different leaders: consul-headless-0 (according to consul-headless-0 and consul-headless-1), consul-headless-2 (according to consul-headless-2).',
    );
  });

  it('shows a different Raft configuration and a lagging log', () => {
    const views = compare('consul-healthy', probes => {
      const isLast = ({ nodeId }: { nodeId: string }) =>
        nodeId === probes[2].nodeId;
      probes[1].raftServers = probes[1].raftServers!.filter(it => !isLast(it));
      const [leader] = probes;
      for (const server of leader.raftServers!) server.lastIndex = 1000;
      leader.raftServers!.find(isLast)!.lastIndex = 700;
    });
    expect(sentences(views)).toEqual([
      'consul-headless-1 has consul-headless-0 and consul-headless-1 in Raft; consul-headless-0 has consul-headless-0, consul-headless-1 and consul-headless-2.',
      'consul-headless-2 is 300 entries behind consul-headless-0.',
    ]);
  });

  it('works with one responding server', () => {
    const views = compare(
      'consul-quorum-lost-survivor-has-data',
      (probes, inputs) => {
        const { podUid } = probes[0];
        inputs.probes = new Map([[podUid, probes[0]]]);
      },
    );
    expect(seen(views)).toEqual(['alive alive alive', undefined, undefined]);
    expect(views.comparedWith).toBeUndefined();
    expect(reasons(views)).toEqual([['VoterUnseen', 0]]);
    expect(views.notTold).toContainEqual({
      servers: ['consul-1', 'consul-2'],
      why: 'It has not been queried yet.',
    });
  });

  it('works with what is readable without a token', () => {
    const message =
      'Consul refuses GET /v1/agent/self. It needs a token with agent:read.';
    const views = compare('consul-healthy', probes => {
      probes.forEach(({ kind, podUid, at, leader, peers }, index) => {
        const endpoint = 'GET /v1/agent/self';
        const errors = [{ kind: 'acl' as const, endpoint, message }];
        const told = { kind, podUid, at, leader, peers, members: [], errors };
        for (const key of Object.keys(probes[index])) {
          delete (probes[index] as any)[key];
        }
        Object.assign(probes[index], told);
      });
      probes[2].leader = '';
    });
    const names = [0, 1, 2].map(ordinal => `consul-headless-${ordinal}`);
    expect(views.members).toEqual([]);
    expect(views.servers[0]).toEqual({
      ordinal: 0,
      name: names[0],
      at: '2026-11-22T14:34:04Z',
      leader: names[0],
      peers: names.map(name => ({ name })),
    });
    expect(reasons(views)).toEqual([['LeaderUnheard', 2]]);
    expect(views.notTold).toEqual([
      { servers: names, why: message },
      { servers: names, why: expect.stringContaining('node:read') },
    ]);
  });

  it('does not compare responses from different moments', () => {
    const views = compare('consul-healthy', (probes, inputs) => {
      const earlier = Date.parse(inputs.now) - 20_000;
      probes[2].at = new Date(earlier).toISOString();
      probes[2].leader = '';
    });
    expect(views.differences).toEqual([]);
    expect(views.servers[2].leader).toBe('');
    expect(views.notTold).toEqual([
      {
        servers: ['consul-headless-2'],
        why: expect.stringMatching(
          /^It was queried earlier than the other servers/,
        ),
      },
    ]);
  });

  it('shows client agents only where they are seen differently', () => {
    const views = compare('consul-healthy', probes => {
      const client = probes[1].members!.find(({ role }) => role === 'client')!;
      client.status = 'failed';
    });
    expect(views.members).toHaveLength(4);
    expect(views.otherClients).toBe(0);
    expect(sentences(views)).toEqual([
      'consul-headless-0 and consul-headless-2 see consul-client as alive; consul-headless-1 sees it as failed.',
    ]);
  });

  it('is empty for an app that is not Consul', () => {
    expect(compareServerViews(loadFixture('web-two-identities'))).toEqual({
      servers: [],
      members: [],
      otherClients: 0,
      differences: [],
      notTold: [],
    });
  });
});
