import { describePod } from './describePod';
import { UNFOUNDED } from './judgeVerdicts';
import { Look, ServerLook } from './Look';
import { Role, ROLES } from './Scenario';

const STATUSES = ['none', 'alive', 'leaving', 'left', 'failed'];

const ALIVE = 1;
const LEAVING = 2;
const LEFT = 3;
/**
 * A member that is leaving or has left gets no more updates about the others.
 */
const GOING = [LEAVING, LEFT];

const KEYS: ReadonlyMap<number | undefined, string> = new Map([
  [200, 'kept'],
  [404, 'missing'],
]);

/**
 * Describes one observation as facts by subject, without names, addresses or
 * numbers that differ from run to run.
 */
export function describeLook(look: Look, first: Look): Map<string, string> {
  const facts = new Map<string, string>();
  const nameOf = (role: Role) =>
    (look.pods.get(role) ?? first.pods.get(role))?.metadata.name;
  const memberOf = (seen: ServerLook, role: Role) =>
    seen.members.find(({ Name }) => Name === nameOf(role));
  const isGoing = (role: Role, seen: ServerLook) =>
    GOING.includes(memberOf(seen, role)?.Status ?? 0);
  const witness = findWitness(look, first, isGoing);
  const seen = witness && look.servers.get(witness);
  const hears = seen && !isGoing(witness, seen);
  if (seen) {
    facts.set('leader', nameLeader(seen, look, first));
    facts.set('voters', countVoters(seen));
  }
  for (const role of ROLES) {
    facts.set(
      `pod ${role}`,
      describePod(look.pods.get(role), first.pods.get(role)),
    );
    const server = look.servers.get(role);
    if (!look.isBlind) {
      facts.set(`server ${role}`, server ? describeServer(server) : 'silent');
    }
    if (server) {
      facts.set(`key on ${role}`, KEYS.get(server.key) ?? 'not readable');
    }
    if (hears) {
      const status = memberOf(seen, role)?.Status ?? 0;
      // A server that came back may stay `leaving` in others' views
      // indefinitely, so its own view wins.
      const isBack =
        status === LEAVING &&
        server &&
        memberOf(server, role)?.Status === ALIVE;
      facts.set(`member ${role}`, STATUSES[isBack ? ALIVE : status]);
    }
  }
  if (look.view) {
    const { state, reason, evidence } = look.view.verdict;
    const ground = evidence.length > 0 ? [] : [UNFOUNDED];
    facts.set('verdict', [state, reason, ...ground].join(' '));
  }
  return facts;
}

/**
 * The server whose view of the others is recorded. Prefers, in this order, a
 * server that is not leaving, knows a leader, has its original pod, and has a
 * configuration.
 */
function findWitness(
  look: Look,
  first: Look,
  isGoing: (role: Role, seen: ServerLook) => boolean,
): Role | undefined {
  const rank = (role: Role) => {
    const seen = look.servers.get(role)!;
    const isOld =
      look.pods.get(role)?.metadata.uid === first.pods.get(role)?.metadata.uid;
    return (
      (isGoing(role, seen) ? 0 : 8) +
      (seen.leader ? 4 : 0) +
      (isOld ? 2 : 0) +
      (seen.peers.length > 0 ? 1 : 0)
    );
  };
  const answering = ROLES.filter(role => look.servers.has(role));
  return answering.sort((one, other) => rank(other) - rank(one))[0];
}

function nameLeader(seen: ServerLook, look: Look, first: Look): string {
  if (seen.leader === '') return 'none';
  const [ip] = seen.leader.split(':');
  const before = first.pods.get('leader')?.status?.podIP;
  if (ip === before) return 'the first';
  const role = ROLES.find(each => look.pods.get(each)?.status?.podIP === ip);
  return role === undefined ? 'one that is gone' : 'another';
}

function countVoters({ configuration }: ServerLook): string {
  const count = (what: string) => configuration.split(what).length - 1;
  const others = count('Suffrage:Nonvoter');
  return `${count('Suffrage:Voter')}${others ? ` and ${others} to be` : ''}`;
}

function describeServer({ leader, peers }: ServerLook): string {
  if (leader !== '') return 'has a leader';
  return peers.length === 0 ? 'outside' : 'has no leader';
}
