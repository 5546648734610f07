import { join } from 'node:path';
import { startChild } from '../lib/children.mjs';
import { root } from '../lib/paths.mjs';
import { showOutput } from '../lib/showOutput.mjs';
import { typeScriptArguments } from '../lib/typeScriptArguments.mjs';
import { createRoutineFilter } from './isRoutine.mjs';

/** A failed backend startup, a port that was taken meanwhile, or the last line of an uncaught exception. */
const CRASH =
  /Backend startup failed|listen EADDRINUSE|^Node\.js v\d+\.\d+\.\d+$/;

const ANNOUNCE = `--require=${join(root, 'scripts/stack/announceProcess.js')}`;
const ANNOUNCED = /^backend process (\d+)$/;
const RESTARTING = /^Change detected, restarting/;

/**
 * Calls back once if the process is gone.
 *
 * @param {number} pid
 * @param {() => void} callback
 * @returns {NodeJS.Timeout} Clear it to stop watching.
 */
function whenGone(pid, callback) {
  const timer = setInterval(() => {
    try {
      process.kill(pid, 0);
    } catch {
      clearInterval(timer);
      callback();
    }
  }, 1_000);
  return timer.unref();
}

/**
 * Starts the backend. With `watch`, it restarts on code changes, and the child
 * survives a backend crash and emits `crash`. With `quiet`, it prints only
 * warnings and errors. `LOG_LEVEL` would also filter the logs of scaffolder tasks.
 */
export function startBackend({ configFile, watch, quiet = false }) {
  const config = [
    '--config',
    join(root, 'app-config.yaml'),
    '--config',
    configFile,
  ];
  const options = {
    cwd: join(root, 'packages', 'backend'),
    env: {
      ...process.env,
      NODE_ENV: 'development',
    },
  };
  const child = watch
    ? startChild(
        'yarn',
        ['backstage-cli', 'package', 'start', ANNOUNCE, ...config],
        options,
      )
    : startChild(
        process.execPath,
        [...typeScriptArguments(), join('src', 'index'), ...config],
        options,
      );
  const crash = () => child.emit('crash');
  const isRoutine = createRoutineFilter();
  let watcher;
  showOutput(child, 'backend', (line, isStderr) => {
    const [, pid] = ANNOUNCED.exec(line) ?? [];
    if (pid || RESTARTING.test(line)) clearInterval(watcher);
    if (pid) watcher = whenGone(Number(pid), crash);
    if (CRASH.test(line)) crash();
    return !pid && !(quiet && isRoutine(line, isStderr));
  });
  return child;
}
