import { RepairRun } from '../model';
import { isForwardOnly } from './moves/isForwardOnly';

/**
 * Whether a repair lost anything, as far as anybody can tell. What its plan
 * says is lost is lost for good only from the point of no return on.
 *
 * @public
 */
export function lossOfRun(run: RepairRun): string {
  const { plan, state, steps } = run;
  const { loss } = plan;
  if (!loss) return 'Nothing is lost: no step could lose any data.';
  const isDecided = plan.steps.some(step => step.isPointOfNoReturn)
    ? isForwardOnly(run)
    : steps.some(({ startedAt }) => startedAt);
  if (!isDecided) {
    return state === 'running'
      ? 'Nothing is lost so far: no step that could lose data has begun.'
      : 'The repair lost nothing: it ended before any step that could lose data.';
  }
  // A restore discards data by design, and the Raft log does not count it.
  if (run.request.repair === 'restore') return loss.sentence;
  const known = [
    ...(loss.atLeast > 0 ? [`At least ${count(loss.atLeast)} lost.`] : []),
    ...seenLost(run),
  ];
  return [
    ...(known.length > 0 ? known : ['No entry is known to be lost.']),
    loss.sentence,
  ].join(' ');
}

/** What a step saw last of it is all of it. */
function seenLost({ steps }: RepairRun): string[] {
  return steps.flatMap(({ notes }) =>
    notes.flatMap(({ isLoss, text }) => (isLoss ? [text] : [])).slice(-1),
  );
}

function count(entries: number): string {
  return entries === 1 ? '1 entry is' : `${entries} entries are`;
}
