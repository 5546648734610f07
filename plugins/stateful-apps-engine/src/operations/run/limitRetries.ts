import { AppInputs, asSentence, RepairMove, RepairRun } from '../../common';
import { describeAbandonedRestore } from './abandonedRestore';
import { describeLeftovers, requireOperator } from './instructions';
import { INVISIBLE_MS } from './interruptions';
import { remainingTasks } from './nextMove';
import { HOW_TO_RECREATE } from './recreationMove';

/** A leftover pod harms no client, and its run keeps every other operation waiting. */
const CLEANUP_MS = 2 * 60_000;

/** The API server's refusal to create an object, such as the Lease, in a namespace that is being deleted. */
const NAMESPACE_TERMINATING = /in namespace \S+ because it is being terminated/;

/** The failed attempts at a step, including those that got no Lease and so never started it. */
interface FailedAttempts {
  /** The time between the first and the last failure. */
  failingMs: number;
  /** The last error. */
  message: string;
  /** The app is not visible, and the last attempt was refused. A silent cluster proves nothing. */
  isAppGone: boolean;
  /** Absent while the app is not visible. */
  inputs?: AppInputs;
}

/**
 * Ends a run whose move keeps failing. A rollback gives up on its temporary pod.
 * Any other move may bring back data or clients, so it is retried while the app may exist.
 *
 * @internal
 */
export function limitRetries(
  run: RepairRun,
  move: Extract<RepairMove, { move: 'do' | 'take-back' }>,
  { failingMs, message, isAppGone, inputs }: FailedAttempts,
): RepairMove {
  const { action, commands } = run.plan.steps[move.step];
  const error = asSentence(message);
  const end = (...sentences: string[]): RepairMove => ({
    move: 'end',
    state: 'needs-person',
    why: [
      ...(move.why ? [asSentence(move.why)] : []),
      ...sentences,
      ...remainingTasks(run, 'needs-person', inputs),
    ].join(' '),
  });
  if (action?.type === 'remove-rescue' && move.why) {
    if (failingMs < CLEANUP_MS) return move;
    return end(
      `Pod ${action.rescuePod} could not be deleted for two minutes: ${error}`,
      `The pod may hold a copy of the data. If it still exists, delete it: “${commands.join('; ')}”.`,
    );
  }
  const isDeleted = NAMESPACE_TERMINATING.test(message);
  const abandoned = describeAbandonedRestore(run, isDeleted);
  if (isDeleted && abandoned) return end(abandoned);
  if (failingMs < INVISIBLE_MS) return move;
  const failed = `Step ${move.step + 1} has failed for ten minutes: ${error}`;
  if (action?.type === 'remove-rescue')
    return requireOperator(run, move.step, failed);
  if (!isAppGone) return move;
  const gone = `${failed} The app is not visible, so its namespace or cluster may have been removed.`;
  if (abandoned)
    return end(
      gone,
      abandoned,
      `If the namespace remains, continue manually with step ${move.step + 1}.`,
    );
  if (move.why)
    return end(
      gone,
      `If the app still exists, its rollback is unfinished.${describeLeftovers(run)}`,
    );
  return requireOperator(
    run,
    move.step,
    action?.type === 'recreate-set' ? `${gone} ${HOW_TO_RECREATE}` : gone,
  );
}
