import { compareLogs } from './logs';
import { Rules } from './Rules';
import { violate } from './violate';
import { Repair, Server, World } from './World';

/**
 * Whether a server runs, or would run with its data once its host or pod
 * returns.
 */
function canGoOn({ storage, machines, pods }: World, server: Server): boolean {
  if (server.runs) return true;
  const pod = pods.find(({ uid }) => uid === server.podUid);
  if (!pod || storage === 'container') return false;
  return machines[server.machine] !== 'up' || pod.isScaledAway;
}

/** Checks the invariants that must hold just before data is given up. */
export function checkPointOfNoReturn(
  world: World,
  repair: Repair,
  rules: Rules,
) {
  const { plan } = repair.run;
  const kept = new Set(plan.survivors.map(({ nodeId }) => nodeId));
  const isSaidOff = ({ machine }: Server) =>
    world.saidOff.some(word => word.startsWith(`node-${machine}@`));
  const survivors = world.servers.filter(({ id }) => kept.has(id));
  const best = survivors.find(({ id }) => id === plan.survivors[0].nodeId)!;
  const ahead = world.servers.find(
    ({ runs, machine, log }) =>
      runs &&
      world.machines[machine] === 'up' &&
      compareLogs(log, best.log) > 0,
  );
  if (ahead) violate(rules, 'I2', `It would have been ${ahead.id}.`);
  for (const server of world.servers) {
    const isLeftOut = !kept.has(server.id) && server.log !== '';
    // A host-off confirmation is trusted; wrong confirmations are checked
    // later. A server without a pod must also have left Raft.
    // A pod must be gone even from such a host, which would start it again.
    const isTrusted =
      isSaidOff(server) && world.pods.every(it => it.uid !== server.podUid);
    if (isLeftOut && !isTrusted && canGoOn(world, server)) {
      violate(rules, 'I1', `It was ${server.id}.`);
    }
  }
  for (const { id, log } of survivors) {
    if (repair.saved[id] !== log) violate(rules, 'I8', `It was ${id}.`);
  }
  repair.isBeyond = true;
}
