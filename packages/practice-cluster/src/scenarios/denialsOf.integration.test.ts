import { KubeObject } from '../types';
import { denialsOf } from './denialsOf';
import { Look, ServerLook } from './Look';
import { Role, ROLES } from './Scenario';
import { StageView } from './Stage';

const ALIVE = 1;
const FAILED = 4;

/** Three voters at `a`, `b` and `c`, of which some answer, each with the leader that it names. */
function look(
  leaders: Record<string, string>,
  reason: string,
  more: { isThirdAlive?: boolean; quorum?: StageView['quorum'] } = {},
): Look {
  const { isThirdAlive = true, quorum } = more;
  const ips = ['a', 'b', 'c'];
  const voters = ips.map(ip => `{Suffrage:Voter ID:${ip} Address:${ip}:8300}`);
  const members = ips.map(ip => ({
    Name: ip,
    Addr: ip,
    Status: ip === 'c' && !isThirdAlive ? FAILED : ALIVE,
    Tags: { id: ip },
  }));
  const servers = new Map<Role, ServerLook>();
  const pods = new Map<Role, KubeObject>();
  ips.forEach((ip, index) => {
    const leader = leaders[ip];
    if (leader === undefined) return;
    pods.set(ROLES[index], { status: { podIP: ip } } as unknown as KubeObject);
    servers.set(ROLES[index], {
      id: ip,
      leader: leader && `${leader}:8300`,
      leads: leader === ip,
      peers: ips,
      members,
      configuration: `[${voters.join(' ')}]`,
      key: 200,
    });
  });
  const verdict = { state: 'needs-person', reason, evidence: [] };
  return { at: 0, pods, servers, view: { verdict, quorum } };
}

const denied = (seen: Look) =>
  denialsOf(seen, false)
    .filter(({ isSo }) => isSo)
    .map(({ truth }) => truth);

const LED = { a: 'a', b: 'a', c: 'a' };
const WITHOUT_THIRD = { a: 'a', b: 'a' };
const SPLIT = { a: 'a', b: 'b', c: 'b' };
const LEADERLESS = { a: '', b: '', c: '' };

describe('what the servers deny', () => {
  it.each([
    ['NoLeader', LED, LEADERLESS, 'most voters follow a leader'],
    ['TwoLeaders', LED, SPLIT, 'no two servers lead'],
    ['GhostPeer', LED, WITHOUT_THIRD, 'every voter answers'],
    [
      'QuorumLost',
      WITHOUT_THIRD,
      LEADERLESS,
      'a majority of the voters has a leader',
    ],
  ])('is %s, unless it is so', (reason, wrong, right, truth) => {
    expect(denied(look(wrong, reason))).toEqual([truth]);
    expect(denied(look(right, reason))).toEqual([]);
    expect(denied(look(wrong, 'Healing'))).toEqual([]);
  });

  it('is the loss of a voter without a pod, as long as gossip has it alive', () => {
    const quorum = { voters: 3, aliveVoters: 2 };
    const seen = (isThirdAlive: boolean) =>
      look(WITHOUT_THIRD, 'Healing', { isThirdAlive, quorum });
    expect(denied(seen(true))).toEqual(['the leader reaches all of them']);
    expect(denied(seen(false))).toEqual([]);
  });
});
