import { copyOf } from './copyOf';
import { environmentEvents } from './environmentEvents';
import { passTime } from './events';
import { executorEvents } from './executorEvents';
import { factsOf, memoryOf } from './keyOf';
import { observeCluster } from './observeCluster';
import { Rules } from './Rules';
import { violate } from './violate';
import { Violation } from './Violation';
import { World } from './World';

export interface Exploration {
  /** Number of different worlds that were reached. */
  states: number;
  /** Ways in which repairs ended, and how often. */
  ends: Map<string, number>;
  violation?: Violation;
  /** What led to the violation, in the fewest events. */
  trace?: string[];
}

interface Node {
  world: World;
  /** Worlds from which it is reached without anybody else's doing. */
  from: Node[];
}

/** Whoever takes minutes to do what it has decided has lost its lock, and is a sleeper. */
function minutesLater(world: World): World[] {
  if (world.repair?.decision) return [];
  const next = copyOf(world, 'time passes');
  passTime(next);
  return [next];
}

/** A repair that nobody disturbed, and that never ends though nothing more is to come. */
function findStuck(nodes: readonly Node[]): Node | undefined {
  const isRunning = ({ world: { repair } }: Node) =>
    repair?.run.state === 'running';
  const ending = new Set(nodes.filter(node => !isRunning(node)));
  for (const node of ending) node.from.forEach(it => ending.add(it));
  return nodes.find(node => {
    const { isDisturbed, missing } = node.world.repair ?? {};
    return !ending.has(node) && !isDisturbed && missing !== 'now';
  });
}

/** Goes through every world that can be reached, the nearest first, until an invariant does not hold. */
export function explore(starts: World[], rules: Rules): Exploration {
  const seen = new Map<string, Node>();
  const ends = new Map<string, number>();
  const nodes: Node[] = [];
  const findNode = (world: World): Node => {
    const facts = factsOf(world);
    const unseen = facts + memoryOf(world);
    const before = seen.get(unseen);
    // To look takes longer than to see that somebody has.
    if (before) return before;
    const key = facts + memoryOf(observeCluster(world));
    let node = seen.get(key);
    if (!node) {
      node = { world, from: [] };
      nodes.push(node);
      seen.set(key, node);
    }
    seen.set(unseen, node);
    return node;
  };
  const add = (world: World, from?: Node) => {
    const node = findNode(world);
    if (from) node.from.push(from);
  };
  starts.forEach(world => add(world));
  let { world } = nodes[0];
  try {
    for (const node of nodes) {
      world = node.world;
      const state = world.repair?.run.state ?? 'refused';
      if (state !== 'running') ends.set(state, (ends.get(state) ?? 0) + 1);
      // What comes after an end without a new cluster is a matter of other starts.
      if (state === 'stopped' || state === 'needs-person') continue;
      executorEvents(world, rules).forEach(next => add(next, node));
      minutesLater(world).forEach(next => add(next, node));
      environmentEvents(world, rules).forEach(next => add(next));
    }
    const stuck = findStuck(nodes);
    if (stuck) {
      world = stuck.world;
      violate(rules, 'I5', 'It never ends.');
    }
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    return { states: nodes.length, ends, violation: error, trace: world.trace };
  }
  return { states: nodes.length, ends };
}
