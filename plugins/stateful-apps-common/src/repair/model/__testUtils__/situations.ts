import {
  bringBack,
  healthy,
  joinFromOutside,
  lose,
  passTime,
  replacePod,
  serverIn,
  write,
} from './events';
import { lengthOf } from './logs';
import { LONG_AGO } from './observe';
import { observeCluster } from './observeCluster';
import { elect } from './raft';
import { World } from './World';

/**
 * What became of a server: its pod was replaced and its data with it, its
 * machine was cut off or lost power, or it was cut off and its pod replaced.
 */
export type ServerStatus = 'replaced' | 'cut' | 'off' | 'replaced while cut';

function named(world: World, name: string): World {
  world.trace = [[...world.trace, name].join('; ')];
  return observeCluster(world);
}

function suffer(
  world: World,
  survivors: number,
  fates: readonly ServerStatus[],
) {
  const machines = (fate: ServerStatus) =>
    fates.flatMap((it, index) => (it === fate ? [survivors + index] : []));
  lose(world, machines('off'), 'off');
  lose(world, [...machines('cut'), ...machines('replaced while cut')], 'cut');
  fates.forEach((fate, index) => {
    if (fate.startsWith('replaced')) replacePod(world, survivors + index, true);
  });
}

/** What was cut off is reached again once nobody runs any more who was replaced. */
function healLater(world: World) {
  passTime(world);
  bringBack(world, 'cut');
}

/**
 * A cluster that has lost all servers but the first ones, each by its own fate.
 * The last entry was written after the backend had looked for the last time.
 */
export function lost(
  storage: World['storage'],
  survivors: number,
  ...fates: ServerStatus[]
): World {
  const world = observeCluster(healthy(storage, survivors + fates.length));
  write(world);
  suffer(world, survivors, fates);
  return named(world, `${storage}: ${survivors} left, ${fates.join(', ')}`);
}

/** Of the two of five that are left, the first has missed the last entry, and has one of an earlier term that nobody else has. */
export function unequal(storage: World['storage']): World {
  const world = observeCluster(healthy(storage, 5));
  lose(world, [0], 'cut');
  const [behind] = world.servers;
  behind.log += `${behind.term}?${behind.term}!`;
  write(world);
  suffer(world, 2, ['replaced', 'replaced', 'replaced']);
  healLater(world);
  return named(world, `${storage}: the first of two that are left is behind`);
}

/** Of the three of seven that are left, only the first has the last entry, which a majority had. */
export function outnumbered(): World {
  const world = observeCluster(healthy('emptyDir', 7));
  lose(world, [1, 2], 'cut');
  write(world);
  suffer(world, 3, ['replaced', 'replaced', 'replaced', 'replaced']);
  healLater(world);
  return named(world, 'emptyDir: two of the three that are left are behind');
}

/** The server that is furthest ahead joined while nobody looked, and hangs now. */
export function unseen(): World {
  const world = healthy('emptyDir', 5);
  lose(world, [0], 'cut');
  replacePod(world, 4);
  passTime(world);
  write(world);
  serverIn(world, world.pods[4])!.hangs = true;
  for (const ordinal of [1, 2, 3]) replacePod(world, ordinal);
  bringBack(world, 'cut');
  return named(world, 'emptyDir: a server that nobody knows hangs');
}

/** A roll-out has taken two of three with their data, and comes to the last one. */
export function rollingOut(): World {
  const world = observeCluster(healthy('emptyDir', 3));
  write(world);
  for (const ordinal of [2, 1]) {
    replacePod(world, ordinal, true, `pod-next-${ordinal}`);
  }
  world.rollsOut = true;
  return named(world, 'emptyDir: a roll-out is under way');
}

/** One server of three is asked for. The others had new pods before, on the same claims. */
export function scaledToOne(): World {
  const world = healthy('claim', 3);
  for (const ordinal of [2, 1]) replacePod(world, ordinal);
  passTime(world);
  observeCluster(world);
  for (const pod of world.pods.slice(1)) {
    pod.isScaledAway = true;
    serverIn(world, pod)!.runs = false;
  }
  elect(world);
  return named(world, 'claim: one server of three is asked for');
}

/** While the server that is left was cut off, the others had another leader, who wrote more. */
export function stale(): World {
  const world = healthy('emptyDir', 3);
  lose(world, [0], 'cut');
  write(world);
  observeCluster(world);
  suffer(world, 1, ['replaced', 'replaced']);
  healLater(world);
  return named(world, 'emptyDir: the one that is left missed a leader');
}

/** The two of four that are left went on alone once, each with another entry under the same number. */
export function apart(): World {
  const world = lost('emptyDir', 2, 'replaced', 'replaced');
  const [, second] = world.servers;
  second.log = `${second.log.slice(0, -1)}?`;
  return named(world, 'their logs differ');
}

/** Consul would delete the `peers.json` that it is given. */
export function withoutInfo(): World {
  const world = lost('emptyDir', 1, 'replaced', 'replaced');
  world.servers[0].lacksInfo = true;
  return named(world, 'peers.info is missing');
}

/** One of the new pods finds no place. */
export function withoutPlace(): World {
  const world = lost('container', 1, 'replaced', 'replaced');
  const [pod] = world.pods.slice(-1);
  pod.isPending = true;
  world.servers = world.servers.filter(({ podUid }) => podUid !== pod.uid);
  return named(world, 'one pod finds no place');
}

/** Servers go on behind a cut, and their nodes are still called ready. */
export function unnoticed(): World {
  const start = lost('emptyDir', 1, 'replaced while cut', 'replaced while cut');
  return named({ ...start, isUnnoticed: true }, 'nobody notices the cut');
}

/** Nothing is lost. */
export function whole(storage: World['storage']): World {
  return named(healthy(storage, 3), `${storage}: all are well`);
}

/** Somebody takes machines for dead that are only cut off. */
export function wronglyConfirmedOff(): World {
  const world = lost('emptyDir', 1, 'replaced while cut', 'replaced while cut');
  world.saidOff = [`node-1@${LONG_AGO}`, `node-2@${LONG_AGO}`];
  return named(world, 'and the machines are said to be off');
}

/** A voter that runs outside of the set is taken for dead, and is only cut off. */
export function outsideVoterWronglyOff(): World {
  const world = healthy('emptyDir', 3);
  const { id, machine } = joinFromOutside(world);
  observeCluster(world);
  write(world);
  lose(world, [machine], 'cut');
  suffer(world, 1, ['replaced', 'replaced']);
  world.saidOff = [`${id}@${lengthOf(world.servers[0].log)}`];
  return named(world, 'emptyDir: a voter outside of the set is said to be off');
}

/** Machines, servers and claims are lost while the repair runs, too. */
export function losingMore(start: World): World {
  return named({ ...start, losesMore: true }, 'and more is lost meanwhile');
}
