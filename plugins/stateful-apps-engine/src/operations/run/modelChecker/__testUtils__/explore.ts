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
  /** The number of distinct states reached. */
  states: number;
  /** Ways in which repairs ended, and how often. */
  ends: Map<string, number>;
  violation?: Violation;
  /** The shortest sequence of events that leads to the violation. */
  trace?: string[];
}

interface Node {
  world: World;
  /** The states that reach this state without outside events. */
  from: Node[];
}

/**
 * An executor that delays a decision for minutes has lost its lock, and is
 * modeled as a sleeper.
 */
function minutesLater(world: World): World[] {
  if (world.repair?.decision) return [];
  const next = copyOf(world, 'time passes');
  passTime(next);
  return [next];
}

/** Finds an undisturbed repair that can never end. */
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

/**
 * Searches all reachable states breadth-first, until an invariant is violated.
 */
export function explore(starts: World[], rules: Rules): Exploration {
  const seen = new Map<string, Node>();
  const ends = new Map<string, number>();
  const nodes: Node[] = [];
  const findNode = (world: World): Node => {
    const facts = factsOf(world);
    const unseen = facts + memoryOf(world);
    const before = seen.get(unseen);
    // Observing the cluster is slow, so look up the unobserved state first.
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
      // Other start states cover what follows an unsuccessful repair.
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
