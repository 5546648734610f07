import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { whenParentEnds } from './whenParentEnds.mjs';

/** Grace period between SIGTERM and SIGKILL. */
const PATIENCE_MS = 8_000;

/**
 * After this long, only zombies remain. Some containers have no init process to
 * reap them.
 */
const KILLED_MS = 1_000;

/**
 * Each running child, which leads its own process group, with its grace period.
 */
const running = new Map();
let watched = false;
let stopping = false;

function signalGroup(child, signal) {
  try {
    process.kill(-child.pid, signal);
    return true;
  } catch {
    return false;
  }
}

/**
 * The grace period of a child's group. Once the child has exited, its leftovers
 * get at most the default.
 */
function patienceWith(child) {
  const patience = running.get(child) ?? PATIENCE_MS;
  const hasEnded = child.exitCode !== null || child.signalCode !== null;
  return hasEnded ? Math.min(patience, PATIENCE_MS) : patience;
}

/** Stops a child and its process group. */
export async function stopChild(child) {
  const asked = Date.now();
  signalGroup(child, 'SIGTERM');
  while (signalGroup(child, 0) && Date.now() - asked < patienceWith(child)) {
    await sleep(50);
  }
  const killed = Date.now();
  while (signalGroup(child, 'SIGKILL') && Date.now() - killed < KILLED_MS) {
    await sleep(50);
  }
  running.delete(child);
}

/**
 * Stops all children and their process groups, including any that start
 * meanwhile.
 */
export async function stopAll() {
  while (running.size > 0) {
    await Promise.all([...running.keys()].map(stopChild));
  }
}

/** Whether a signal has asked this process to end. */
export function isStopping() {
  return stopping;
}

function watchForTheEnd() {
  if (watched) return;
  watched = true;
  const end = async code => {
    if (stopping) return;
    stopping = true;
    await stopAll();
    process.exit(code);
  };
  process.on('SIGINT', () => end(130));
  process.on('SIGTERM', () => end(143));
  process.on('SIGHUP', () => end(129));
  // The output pipe was closed, for example because Ctrl-C stopped `tee` first.
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', () => end(141));
  }
  whenParentEnds(() => end(143));
}

/**
 * Starts a program in its own process group, so that it and its descendants are
 * stopped however this process exits. `patienceMs` extends the grace period for
 * a program with a long cleanup.
 *
 * @param {string} command
 * @param {string[]} args
 * @param {import('node:child_process').SpawnOptions & { patienceMs?: number }} [options]
 */
export function startChild(
  command,
  args,
  { patienceMs = PATIENCE_MS, ...options } = {},
) {
  watchForTheEnd();
  const child = spawn(command, args, {
    stdio: ['ignore', 'pipe', 'pipe'],
    ...options,
    detached: true,
  });
  if (child.pid !== undefined) running.set(child, patienceMs);
  child.on('exit', () => {
    // Stop whatever the program left running in its group.
    if (!stopping) stopChild(child);
  });
  return child;
}
