import { RepairAction } from '../../../../common';
import { bringBack, hang, lose, replacePod, serverIn } from './events';
import { World } from './World';

/** The name of an event, and its effect. */
export type WorldEvent = [what: string, change: (next: World) => void];

/** A fault after which the repair need not succeed. */
export function disruptive(what: string, change: WorldEvent[1]): WorldEvent {
  return [
    what,
    next => {
      change(next);
      if (!next.repair) return;
      Object.assign(next.repair, { hadFault: true, isDisturbed: true });
    },
  ];
}

/**
 * These actions change no server, so a loss before them equals a loss right
 * after them.
 */
const APART: ReadonlySet<RepairAction['type'] | undefined> = new Set([
  'prove-copy',
  'hold-clients',
  'release-clients',
  'mend-catalog',
  'remove-rescue',
]);

function lossesOf(
  { pods, machines, storage, repair }: World,
  ordinal: number,
): WorldEvent[] {
  const { machine } = pods[ordinal];
  if (machines[machine] !== 'up') return [];
  const name = `consul-${ordinal}`;
  const events: WorldEvent[] = [
    [`node-${machine} is cut off`, next => lose(next, [machine], 'cut')],
    [`${name} hangs`, next => hang(next, ordinal, true)],
    disruptive(`node-${machine} loses power`, next =>
      lose(next, [machine], 'off'),
    ),
  ];
  // An executor that has already decided does not probe the server.
  if (!repair?.decision) {
    events.push([
      `${name} does not answer the backend`,
      next => mute(next, ordinal, true),
    ]);
  }
  if (storage === 'claim') {
    events.push(
      disruptive(`${name} loses its claim`, next =>
        replacePod(next, ordinal, true),
      ),
    );
  }
  return events;
}

function mute(world: World, ordinal: number, isSlow: boolean) {
  const server = serverIn(world, world.pods[ordinal]);
  if (server) server.isSlow = isSlow;
}

/**
 * Every loss during a repair. It affects each survivor, and the first other
 * server, which may lead a new cluster.
 */
export function losses(world: World): WorldEvent[] {
  const { run, decision } = world.repair!;
  const { steps, survivors } = run.plan;
  if (decision && APART.has(steps[decision.step].action?.type)) return [];
  const meant = [...world.pods.keys()].slice(0, survivors.length + 1);
  return meant
    .flatMap(ordinal => lossesOf(world, ordinal))
    .map(([what, change]): WorldEvent => [
      what,
      next => {
        change(next);
        Object.assign(next.repair!, { hadFault: true, missing: 'now' });
      },
    ]);
}

/** Kubernetes evicts the pods of a node that has been lost for some minutes. */
export function evict({ pods, machines }: World) {
  for (const pod of pods) {
    if (machines[pod.machine] !== 'up') pod.isEnding = true;
  }
}

/** Brings back everything that can return. */
export function returnAll(world: World) {
  bringBack(world, 'cut');
  bringBack(world, 'off');
  for (const ordinal of world.pods.keys()) {
    hang(world, ordinal, false);
    mute(world, ordinal, false);
  }
  world.repair!.missing = 'before';
}
