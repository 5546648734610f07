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
 * How a server was lost: its pod and data were replaced, its host was
 * partitioned or powered off, or its pod was replaced during a partition.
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

/** Heals the partition after all replaced servers have stopped. */
function healLater(world: World) {
  passTime(world);
  bringBack(world, 'cut');
}

/**
 * A cluster in which only the first servers survive. The last entry was written
 * after the backend's last observation.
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

/**
 * Two of five servers survive. The first lacks the last entry, and has entries
 * of an earlier term that no other server has.
 */
export function unequal(storage: World['storage']): World {
  const world = observeCluster(healthy(storage, 5));
  lose(world, [0], 'cut');
  const [behind] = world.servers;
  behind.log += `${behind.term}?${behind.term}!`;
  write(world);
  suffer(world, 2, ['replaced', 'replaced', 'replaced']);
  healLater(world);
  return named(world, `${storage}: the first of two survivors is behind`);
}

/**
 * Three of seven servers survive. Only the first has the last entry, which was
 * committed.
 */
export function outnumbered(): World {
  const world = observeCluster(healthy('emptyDir', 7));
  lose(world, [1, 2], 'cut');
  write(world);
  suffer(world, 3, ['replaced', 'replaced', 'replaced', 'replaced']);
  healLater(world);
  return named(world, 'emptyDir: two of three survivors are behind');
}

/** The most up-to-date server joined unobserved, and now hangs. */
export function unseen(): World {
  const world = healthy('emptyDir', 5);
  lose(world, [0], 'cut');
  replacePod(world, 4);
  passTime(world);
  write(world);
  serverIn(world, world.pods[4])!.hangs = true;
  for (const ordinal of [1, 2, 3]) replacePod(world, ordinal);
  bringBack(world, 'cut');
  return named(world, 'emptyDir: an unobserved server hangs');
}

/**
 * A rollout has replaced two of three servers and their data, and is about to
 * replace the last.
 */
export function rollingOut(): World {
  const world = observeCluster(healthy('emptyDir', 3));
  write(world);
  for (const ordinal of [2, 1]) {
    replacePod(world, ordinal, true, `pod-next-${ordinal}`);
  }
  world.rollsOut = true;
  return named(world, 'emptyDir: a rollout is in progress');
}

/**
 * Scaled from three servers to one. The other pods had been replaced earlier,
 * on the same PVCs.
 */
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
  return named(world, 'claim: scaled from three servers to one');
}

/**
 * While the survivor was partitioned, the others elected another leader that
 * wrote more entries.
 */
export function stale(storage: World['storage'] = 'emptyDir'): World {
  const world = healthy(storage, 3);
  lose(world, [0], 'cut');
  write(world);
  observeCluster(world);
  suffer(world, 1, ['replaced', 'replaced']);
  healLater(world);
  return named(world, `${storage}: the survivor missed a leader`);
}

/**
 * The two survivors of four have diverged: they have different entries at the
 * same index.
 */
export function diverged(): World {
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

/** One of the new pods cannot be scheduled. */
export function withUnschedulablePod(): World {
  const world = lost('container', 1, 'replaced', 'replaced');
  const [pod] = world.pods.slice(-1);
  pod.isPending = true;
  world.servers = world.servers.filter(({ podUid }) => podUid !== pod.uid);
  return named(world, 'one pod is unschedulable');
}

/** Servers keep running behind a partition, and their nodes are still Ready. */
export function unnoticed(): World {
  const start = lost('emptyDir', 1, 'replaced while cut', 'replaced while cut');
  return named({ ...start, isUnnoticed: true }, 'the partition is unnoticed');
}

/** Nothing is lost. */
export function healthyCluster(storage: World['storage']): World {
  return named(healthy(storage, 3), `${storage}: all are healthy`);
}

/** Two of three hosts are off, and these are confirmed. */
export function deadHosts(isLocal: boolean, ...confirmed: number[]): World {
  const world = { ...lost('claim', 1, 'off', 'off'), isLocal };
  world.saidOff = confirmed.map(it => `node-${it}@${LONG_AGO}`);
  const volumes = isLocal ? 'node-local' : 'network';
  return named(world, `${volumes} volumes, ${confirmed.length} confirmed off`);
}

/** Hosts are confirmed off, but are only partitioned. */
export function wronglyConfirmedOff(): World {
  const world = lost('emptyDir', 1, 'replaced while cut', 'replaced while cut');
  world.saidOff = [`node-1@${LONG_AGO}`, `node-2@${LONG_AGO}`];
  return named(world, 'and the hosts are confirmed off');
}

/**
 * A voter outside the StatefulSet is confirmed off, but is only partitioned.
 */
export function outsideVoterWronglyOff(): World {
  const world = healthy('emptyDir', 3);
  const { id, machine } = joinFromOutside(world);
  observeCluster(world);
  write(world);
  lose(world, [machine], 'cut');
  suffer(world, 1, ['replaced', 'replaced']);
  world.saidOff = [`${id}@${lengthOf(world.servers[0].log)}`];
  return named(
    world,
    'emptyDir: a voter outside the StatefulSet is confirmed off',
  );
}

/** With ACLs, the survivors restart on their PVCs. No server can check tokens, so every log is hidden. */
export function withoutTokens(world: World, survivors = 1): World {
  world.hasAcls = true;
  for (const server of world.servers) server.lacksTokens = server.log === '';
  for (let ordinal = 0; ordinal < survivors; ordinal++)
    replacePod(world, ordinal);
  return named(world, 'no server can check tokens');
}

/** Hosts, servers and PVCs can also be lost while the repair runs. */
export function losingMore(start: World): World {
  return named({ ...start, losesMore: true }, 'and more is lost meanwhile');
}
