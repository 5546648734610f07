import { run } from './run.mjs';

/**
 * Linux divides CPU time among sessions (autogroups) first, and each child has
 * its own session, so `nice` alone has no effect. An unprivileged user can
 * change one autogroup per 100 ms, hence the retries.
 */
const LOWEST_PRIORITY = `
  session=/proc/self/autogroup
  for attempt in 1 2 3 4 5; do
    [ -w $session ] || break
    echo 19 2>/dev/null >$session && break
    sleep 0.1
  done
  exec nice -n 19 "$@"
`;

/** Like `run`, at the lowest CPU priority. */
export function runWhenIdle(command, args, options) {
  return run('sh', ['-c', LOWEST_PRIORITY, 'sh', command, ...args], options);
}
