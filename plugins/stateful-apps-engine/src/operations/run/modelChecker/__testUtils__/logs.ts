import { Server } from './World';

/** Number of entries. */
export const lengthOf = (log: string) => log.length / 2;

/** Term of the last entry; 0 for an empty log. */
export const lastTermOf = (log: string) => Number(log[log.length - 2] ?? 0);

/** The letters that identify the entries, without their terms. */
export const entriesOf = (log: string) => log.replace(/\d/g, '');

/** Raft's order: the later last term, then the longer log. Positive if `a` is ahead. */
export function compareLogs(a: string, b: string): number {
  return lastTermOf(a) - lastTermOf(b) || a.length - b.length;
}

type Log = Pick<Server, 'log' | 'base'>;

/**
 * A follower's log after replication. Raft compares terms and indexes, never
 * content, so everything before the last matching entry is kept even if it has
 * diverged. A follower that does not reach the end of the leader's snapshot
 * gets that snapshot instead.
 */
export function replicate({ log, base }: Log, follower: Log): Log {
  let end = Math.min(log.length, follower.log.length);
  while (end >= base && end > 0 && log[end - 2] !== follower.log[end - 2]) {
    end -= 2;
  }
  if (end === 0 || end < base) return { log, base };
  return {
    log: follower.log.slice(0, end) + log.slice(end),
    base: follower.base,
  };
}
