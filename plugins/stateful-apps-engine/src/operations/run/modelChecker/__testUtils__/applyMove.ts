import { PodPin, RepairAction, ServerPin } from '../../../../common';
import { checkPointOfNoReturn } from './checkPointOfNoReturn';
import { deletePod, replacePod, restartContainer, serverIn } from './events';
import { entriesOf } from './logs';
import { containerIdOf } from './observe';
import { elect, followersOf, isReached } from './raft';
import { Rules } from './Rules';
import { violate } from './violate';
import { Decision, Pod, Repair, Server, World } from './World';

/**
 * The outcome of a step. `taken-back` changed nothing, and `unknown` is
 * retried.
 */
export type Outcome = 'done' | 'failed' | 'taken-back' | 'unknown';

/** When an executor crashes: before or after its first irreversible change. */
type Death = 'prepared' | 'begun';

/** Whether this is the targeted pod and process. */
function isSame(pod: Pod, pin: PodPin | ServerPin): boolean {
  return (
    pod.uid === pin.podUid &&
    (!('containerId' in pin) || containerIdOf(pod) === pin.containerId)
  );
}

/** The ordinal of the targeted pod, or -1 if it is gone. */
function find(world: World, pin: PodPin | ServerPin, rules: Rules): number {
  const ordinal = world.pods.findIndex((pod, index) =>
    rules.checksPins ? isSame(pod, pin) : pin.pod === `consul-${index}`,
  );
  if (ordinal >= 0 && world.pods[ordinal].uid !== pin.podUid) {
    violate(rules, 'I7', `It was ${pin.pod}.`);
  }
  return ordinal;
}

function serverOf(
  world: World,
  pin: ServerPin,
  rules: Rules,
): Server | undefined {
  const ordinal = find(world, pin, rules);
  return ordinal < 0 ? undefined : serverIn(world, world.pods[ordinal]);
}

function save(
  world: World,
  repair: Repair,
  servers: readonly ServerPin[],
  rules: Rules,
): Outcome {
  for (const pin of servers) {
    const server = serverOf(world, pin, rules);
    if (!server || (server.lacksInfo && rules.checksInfo)) return 'failed';
    if (!isReached(world, server)) return 'unknown';
    repair.saved = { ...repair.saved, [server.id]: server.log };
  }
  return 'done';
}

/** Removes `peers.json` from the reachable servers. */
export function unstage(world: World, servers: readonly Server[]): Outcome {
  const reached = servers.filter(server => isReached(world, server));
  for (const server of reached) server.staged = '';
  return reached.length === servers.length ? 'done' : 'unknown';
}

/**
 * Only the first server is a voter. Once it has restarted, the others follow it
 * without a restart.
 */
function recover(
  world: World,
  { servers, peers }: RepairAction & { type: 'recover-peers' },
  { isRepeated, cross, rules }: Way,
  end?: Death,
): Outcome {
  const found = servers.map(pin => serverOf(world, pin, rules));
  const left = found.flatMap(server => server ?? []);
  if (left.length < servers.length && !isRepeated) return 'taken-back';
  if (!found[0]) return unstage(world, left);
  const reached = left.filter(server => isReached(world, server));
  const voters = peers.flatMap(({ id, non_voter }) => (non_voter ? [] : id));
  for (const server of reached) server.staged = voters.join('');
  if (reached.length < left.length) {
    return left.length < servers.length ? 'unknown' : unstage(world, left);
  }
  if (end === 'prepared') return 'done';
  cross();
  // All servers stop together, so none stays the leader while others restart.
  // The best survivor may restart last.
  const restarted = [...left].reverse().slice(0, end ? 1 : undefined);
  for (const server of restarted) server.runs = false;
  for (const { ordinal } of restarted) restartContainer(world, ordinal);
  return 'done';
}

function restore(world: World, snapshot: string): Outcome {
  const leader = world.servers.find(
    server => server.leads && isReached(world, server),
  );
  if (!leader) return 'unknown';
  // The cluster already has the marker key.
  if (leader.log.startsWith(snapshot)) return 'done';
  for (const server of followersOf(world, leader)) {
    Object.assign(server, { log: snapshot, base: snapshot.length });
  }
  return 'done';
}

/** Whether every server of the StatefulSet has the same entries. */
export function isAlike(world: World): boolean {
  const logs = world.pods.map(
    pod => serverIn(world, pod) && entriesOf(serverIn(world, pod)!.log),
  );
  return logs.every(log => log === logs[0]);
}

/** Verification is retried until every restarted server follows the leader. */
function verify(world: World): Outcome {
  const areThere = world.pods.every(pod => {
    const server = serverIn(world, pod);
    return server?.voters && isReached(world, server);
  });
  if (!areThere) return 'unknown';
  return isAlike(world) ? 'done' : 'failed';
}

/** Deletes the PVCs, then the pods. A crash comes between them. */
function giveUp(
  world: World,
  { claims, heldPods }: RepairAction & { type: 'give-up-hosts' },
  rules: Rules,
  end?: Death,
): Outcome {
  const { run, saved } = world.repair!;
  const unsaved = run.plan.survivors.find(it => !saved[it.nodeId]);
  if (unsaved) violate(rules, 'I8', `It was ${unsaved.nodeId}.`);
  world.pods.forEach((pod, ordinal) => {
    if (claims.every(it => it.claimUid !== `claim-${ordinal}-${pod.claim}`))
      return;
    const isSaidOff = world.saidOff.some(it =>
      it.startsWith(`node-${pod.machine}@`),
    );
    if (!world.isLocal || !isSaidOff)
      violate(rules, 'I4', `It deleted the PVC of consul-${ordinal}.`);
    pod.isClaimEnding = true;
  });
  for (const pin of end ? [] : heldPods) {
    const ordinal = find(world, pin, rules);
    if (ordinal >= 0) replacePod(world, ordinal);
  }
  return 'done';
}

interface Way {
  isRepeated: boolean;
  /** Checks the invariants of the point of no return. */
  cross: () => void;
  rules: Rules;
}

function perform(
  world: World,
  action: RepairAction,
  way: Way,
  end?: Death,
): Outcome {
  const repair = world.repair!;
  const { rules, cross } = way;
  const some = <T>(pins: T[]) => (end ? pins.slice(0, 1) : pins);
  switch (action.type) {
    case 'save-data':
      return save(world, repair, some(action.servers), rules);
    case 'prove-copy':
      repair.hasRescue = true;
      repair.snapshot = repair.saved[action.server.nodeId] ?? '';
      return repair.snapshot ? 'done' : 'failed';
    case 'remove-rescue':
      repair.hasRescue = false;
      return 'done';
    case 'hold-clients':
    case 'release-clients':
      world.holdsClients = action.type === 'hold-clients';
      return 'done';
    case 'recover-peers':
      return recover(world, action, way, end);
    case 'delete-pods':
      for (const pin of some(action.pods)) {
        const ordinal = find(world, pin, rules);
        if (ordinal < 0) continue;
        cross();
        deletePod(world, ordinal);
      }
      return 'done';
    case 'give-up-hosts':
      return giveUp(world, action, rules, end);
    case 'restore-snapshot':
      return restore(world, repair.snapshot);
    case 'verify':
      return verify(world);
    default:
      return 'done';
  }
}

/**
 * Executes a decision, possibly late.
 *
 * @param end - When the executor crashes.
 */
export function applyMove(
  world: World,
  { step, fence, isRepeated }: Decision,
  rules: Rules,
  end?: Death,
): Outcome {
  const repair = world.repair!;
  const { plan, steps } = repair.run;
  const { action, isPointOfNoReturn } = plan.steps[step];
  const isOutdated = fence < repair.fence;
  if (isOutdated && rules.checksFence) return 'failed';
  if (isOutdated && steps[step].outcome === 'done') {
    violate(rules, 'I6', `It did step ${step + 1} once more.`);
  }
  if (!repair.isAccepted) violate(rules, 'G9', `It was step ${step + 1}.`);
  const cross = () => {
    if (isPointOfNoReturn && !repair.isBeyond) {
      checkPointOfNoReturn(world, repair, rules);
    }
  };
  const outcome = perform(world, action!, { isRepeated, cross, rules }, end);
  elect(world);
  return outcome;
}
