import { compareLogs, replicate } from './logs';
import { Server, World } from './World';

/** Whether a server is reachable and responds. */
export function isReached({ machines }: World, server: Server): boolean {
  const { runs, hangs, machine } = server;
  return runs && !hangs && machines[machine] === 'up';
}

/**
 * The groups of servers that reach each other. All partitioned hosts form one
 * group.
 */
function sidesOf({ servers, machines }: World): Server[][] {
  const on = (side: string) =>
    servers.filter(
      ({ runs, hangs, machine }) =>
        runs && !hangs && machines[machine] === side,
    );
  return [on('up'), on('cut')];
}

function follow(leader: Server, group: readonly Server[]) {
  for (const server of group) {
    server.lacksTokens = false;
    if (server === leader) continue;
    const { term, voters } = leader;
    const log = replicate(leader, server);
    Object.assign(server, { ...log, term, voters, leads: false });
  }
}

/** Voters that reach the leader, itself among them. */
export function followersOf(world: World, leader: Server): Server[] {
  const side = sidesOf(world).find(it => it.includes(leader)) ?? [];
  return side.filter(({ id }) => leader.voters.includes(id));
}

/**
 * A leader stays the leader. Otherwise any log that is long enough for a quorum
 * can win, and the shortest is the worst case.
 */
function byTurn(a: Server, b: Server): number {
  const ahead = compareLogs(a.log, b.log);
  return Number(b.leads) - Number(a.leads) || (a.leads ? -ahead : ahead);
}

/** Every group of servers that has a quorum by its own configuration has a leader. */
export function elect(world: World) {
  for (const side of sidesOf(world)) {
    const free = new Set(side);
    const candidates = side
      .filter(({ voters, id }) => voters.includes(id))
      .sort(byTurn);
    for (const candidate of candidates) {
      const { voters, log } = candidate;
      const votes = [...free].filter(
        it => voters.includes(it.id) && compareLogs(log, it.log) >= 0,
      );
      if (!free.has(candidate) || 2 * votes.length <= voters.length) continue;
      if (!candidate.leads) {
        candidate.term = 1 + Math.max(...votes.map(({ term }) => term));
        candidate.leads = true;
      }
      // A new cluster first writes its configuration.
      candidate.log ||= `${candidate.term}-`;
      follow(candidate, votes);
      votes.forEach(it => free.delete(it));
    }
    free.forEach(it => {
      it.leads = false;
    });
  }
  for (const server of world.servers) if (!server.runs) server.leads = false;
}

/**
 * Autopilot adds every reachable server, whatever its log, and removes the
 * others.
 */
export function join(world: World) {
  for (const side of sidesOf(world)) {
    for (const leader of side.filter(({ leads }) => leads)) {
      const others = side.filter(it => !it.leads && it !== leader);
      const ids = [leader, ...others].map(({ id }) => id);
      leader.voters = ids.sort().join('');
      follow(leader, others);
    }
  }
}

/** Empty servers without peers form a cluster once all are running. */
export function bootstrap(world: World) {
  const present = world.pods.map(({ uid }) =>
    world.servers.find(it => it.podUid === uid && it.runs),
  );
  const all = present.flatMap(it => (it && it.voters === '' ? [it] : []));
  if (all.length < world.pods.length) return;
  for (const server of all) server.voters = all.map(({ id }) => id).join('');
}
