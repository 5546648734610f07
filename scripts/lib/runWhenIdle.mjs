import { run } from './run.mjs';

/**
 * Linux shares its cores out among sessions first, and each child has one of its
 * own. It lets ordinary users change that of one session in 100 ms.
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

/** As `run`, with what the others leave of the machine. */
export function runWhenIdle(command, args, options) {
  return run('sh', ['-c', LOWEST_PRIORITY, 'sh', command, ...args], options);
}
