import { startChild } from '../lib/children.mjs';

/**
 * Kills the children's process groups if this process gets SIGKILL, which runs
 * no handler. They would otherwise keep the ports of the next start. The
 * shell's `read` returns when this process is gone.
 */
export function stopIfKilled(children) {
  const groups = children.map(({ pid }) => `-${pid}`);
  startChild('sh', ['-c', 'read _; kill -s KILL -- "$@"', 'sh', ...groups], {
    stdio: ['pipe', 'ignore', 'ignore'],
  });
}
