import { RepairAction } from '../../../model';
import { bringBack, hang, lose, replacePod, serverIn } from './events';
import { World } from './World';

/** What happens, and how. */
export type WorldEvent = [what: string, change: (next: World) => void];

/** It goes wrong in a way after which the repair need not succeed. */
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

/** These change no server: what is lost before they are done may as well be lost right after. */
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
  // Whoever has decided already does not ask it.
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

/** Everything that a repair may lose while it runs: of each server that it keeps, and of the first of the others, which may lead a new cluster. */
export function losses(world: World): WorldEvent[] {
  const { run, decision } = world.repair!;
  const { steps, survivors } = run.plan;
  if (decision && APART.has(steps[decision.step].action?.type)) return [];
  const meant = [...world.pods.keys()].slice(0, survivors.length + 1);
  return meant
    .flatMap(ordinal => lossesOf(world, ordinal))
    .map(
      ([what, change]): WorldEvent => [
        what,
        next => {
          change(next);
          Object.assign(next.repair!, { hadFault: true, missing: 'now' });
        },
      ],
    );
}

/** Kubernetes waits some minutes for a node, and then deletes its pods. */
export function evict({ pods, machines }: World) {
  for (const pod of pods) {
    if (machines[pod.machine] !== 'up') pod.isEnding = true;
  }
}

/** All that was lost is there again, as far as it can be. */
export function returnAll(world: World) {
  bringBack(world, 'cut');
  bringBack(world, 'off');
  for (const ordinal of world.pods.keys()) {
    hang(world, ordinal, false);
    mute(world, ordinal, false);
  }
  world.repair!.missing = 'before';
}
