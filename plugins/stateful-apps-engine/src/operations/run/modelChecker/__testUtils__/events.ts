import { bootstrap, elect, followersOf, join } from './raft';
import { Pod, Replacement, Server, World } from './World';

const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

function letter(world: World): string {
  world.made += 1;
  return LETTERS[world.made - 1];
}

/** The server in the current pod. */
export function serverIn({ servers }: World, { uid }: Pod): Server | undefined {
  // The most recently started server is the current one.
  return [...servers].reverse().find(({ podUid }) => podUid === uid);
}

function start(
  world: World,
  ordinal: number,
  { uid, machine }: Pick<Pod, 'uid' | 'machine'> = world.pods[ordinal],
) {
  world.servers.push({
    id: letter(world),
    ordinal,
    podUid: uid,
    machine,
    log: '',
    base: 0,
    term: 0,
    voters: '',
    staged: '',
    leads: false,
    runs: true,
    hangs: false,
    isSlow: false,
    lacksInfo: false,
    lacksTokens: world.hasAcls,
  });
}

const NEW_POD = {
  container: 0,
  isClaimEnding: false,
  isPending: false,
  isEnding: false,
  isScaledAway: false,
};

/** A healthy cluster with one server per host and one written entry. */
export function healthy(storage: World['storage'], size: number): World {
  const world: World = {
    storage,
    isLocal: false,
    hasAcls: false,
    machines: Array.from({ length: size }, () => 'up'),
    pods: Array.from({ length: size }, (_, ordinal) => ({
      ...NEW_POD,
      uid: `pod-${ordinal}`,
      machine: ordinal,
      claim: 0,
    })),
    servers: [],
    replacements: [],
    acknowledged: '',
    told: '',
    made: 0,
    lossSeen: 'no',
    isUnnoticed: false,
    saidOff: [],
    rollsOut: false,
    holdsClients: false,
    losesMore: false,
    trace: [],
  };
  world.pods.forEach((_, ordinal) => start(world, ordinal));
  bootstrap(world);
  elect(world);
  write(world);
  return world;
}

/**
 * Writes an entry through every leader that clients reach, and returns those
 * leaders.
 */
export function write(world: World): Server[] {
  const writers = world.servers.filter(
    ({ leads, machine }) =>
      leads && !(world.holdsClients && world.machines[machine] !== 'cut'),
  );
  for (const leader of writers) {
    const entry = letter(world);
    leader.log += `${leader.term}${entry}`;
    for (const follower of followersOf(world, leader)) {
      if (follower !== leader) follower.log += `${leader.term}${entry}`;
    }
    world.acknowledged += entry;
    if (world.repair?.isBeyond) world.repair.since += entry;
  }
  return writers;
}

/**
 * A server that restarts on its data applies any `peers.json`, whatever caused
 * the restart.
 */
function restart({ repair, hasAcls }: World, server: Server) {
  Object.assign(server, {
    runs: true,
    leads: false,
    hangs: false,
    lacksTokens: hasAcls,
  });
  if (!server.staged) return;
  if (!server.lacksInfo) {
    server.voters = server.staged;
    server.base = server.log.length;
  }
  server.staged = '';
  if (repair) repair.isBeyond = true;
}

/** Force-deletes a pod. Its kubelet sees that once it is reachable. */
export function replacePod(
  world: World,
  ordinal: number,
  wipesClaim = world.pods[ordinal].isClaimEnding,
  to = `pod-${letter(world)}`,
) {
  const pod = world.pods[ordinal];
  const server = serverIn(world, pod);
  const from = {
    uid: pod.uid,
    server: server?.id ?? '',
    machine: pod.machine,
    claim: pod.claim,
  };
  world.replacements = [
    ...world.replacements,
    { ordinal, from, to, isLongAgo: false },
  ];
  const claim = pod.claim + (wipesClaim ? 1 : 0);
  // If its host is lost, the pod is scheduled on another host.
  const machine =
    world.machines[pod.machine] === 'up'
      ? pod.machine
      : world.machines.indexOf('up');
  const { isPending } = pod;
  world.pods[ordinal] = { ...NEW_POD, uid: to, machine, claim, isPending };
  const keeps = world.storage === 'claim' && !wipesClaim;
  if (keeps && server) {
    Object.assign(server, { podUid: to, machine });
    restart(world, server);
  } else if (!isPending) start(world, ordinal);
  elect(world);
}

/** Deletes a pod gracefully, so its node must stop it first. */
export function deletePod(world: World, ordinal: number) {
  const pod = world.pods[ordinal];
  if (world.machines[pod.machine] !== 'up') {
    pod.isEnding = true;
    return;
  }
  const server = serverIn(world, pod);
  if (server) server.runs = false;
  replacePod(world, ordinal);
}

/** Restarts the container within the same pod. */
export function restartContainer(world: World, ordinal: number) {
  const pod = world.pods[ordinal];
  if (pod.isPending) return;
  const server = serverIn(world, pod);
  pod.container += 1;
  if (world.storage === 'container') {
    if (server) server.runs = false;
    start(world, ordinal);
  } else if (server) {
    restart(world, server);
  }
  elect(world);
}

/** A server outside the StatefulSet joins, on its own host. */
export function joinFromOutside(world: World): Server {
  const machine = world.machines.push('up') - 1;
  start(world, world.pods.length, { uid: '', machine });
  passTime(world);
  return world.servers[world.servers.length - 1];
}

/** Minutes pass: kubelets stop deleted pods, and servers join the leader. */
export function passTime(world: World) {
  const present = new Set(['', ...world.pods.map(({ uid }) => uid)]);
  for (const server of world.servers) {
    const isHeard = world.machines[server.machine] === 'up';
    if (isHeard && !present.has(server.podUid)) server.runs = false;
  }
  const isNews = ({ isLongAgo, from }: Replacement) =>
    !isLongAgo && world.machines[from.machine] === 'up';
  if (world.replacements.some(isNews)) {
    world.replacements = world.replacements.map(it =>
      isNews(it) ? { ...it, isLongAgo: true } : it,
    );
  }
  if (world.lossSeen === 'now') world.lossSeen = 'long';
  elect(world);
  join(world);
  bootstrap(world);
  elect(world);
}

/** Heals the partition, or powers the hosts on. */
export function bringBack(world: World, state: 'cut' | 'off') {
  world.machines.forEach((machine, index) => {
    if (machine !== state) return;
    world.machines[index] = 'up';
    world.pods.forEach((pod, ordinal) => {
      if (pod.machine !== index || pod.isScaledAway) return;
      if (pod.isEnding) deletePod(world, ordinal);
      else if (state === 'off') restartContainer(world, ordinal);
    });
  });
  elect(world);
}

/** Makes a server hang or resume. */
export function hang(world: World, ordinal: number, hangs: boolean) {
  const server = serverIn(world, world.pods[ordinal]);
  if (!server || server.hangs === hangs) return;
  Object.assign(server, { hangs, leads: false });
  elect(world);
}

/** Powers hosts off, or partitions them from the others. */
export function lose(world: World, machines: number[], how: 'cut' | 'off') {
  for (const machine of machines) {
    world.machines[machine] = how;
    for (const server of world.servers) {
      if (server.machine === machine && how === 'off') server.runs = false;
    }
  }
  elect(world);
}
