import { existsSync, readdirSync, readFileSync } from 'node:fs';

/**
 * Ids of the processes that have this text in the environment they were
 * started with. None where the system has no `/proc`.
 */
export function findProcesses(text) {
  if (!existsSync('/proc')) return [];
  const ids = readdirSync('/proc').filter(name => /^\d+$/.test(name));
  return ids.map(Number).filter(id => {
    try {
      return readFileSync(`/proc/${id}/environ`, 'latin1').includes(text);
    } catch {
      // The process has exited, or belongs to another user.
      return false;
    }
  });
}
