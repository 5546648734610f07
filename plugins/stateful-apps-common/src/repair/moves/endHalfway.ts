import { RepairMove, RepairRun } from '../../model';
import { startedChanges } from './begunChanges';

/** Ends a small repair that has begun. What it did is not taken back, and so it is named. */
export function abortHalfway(run: RepairRun, why: string): RepairMove {
  const begun = startedChanges(run).join(' ');
  return {
    move: 'end',
    state: 'stopped',
    why: `${why} What it had begun is not taken back: ${begun}`,
  };
}
