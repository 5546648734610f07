import { toError } from '@backstage/errors';
import { UnconfirmedError } from '../../lib/errors';
import { ActionContext } from '../actions/ActionContext';
import { isObstacle, ObstacleError } from '../actions/errors';
import { retryFor } from '../actions/retryFor';
import { LockLostError } from '../journal/RepairJournal';

/** After this time, the runner gets to see a cancellation or a deadline. */
const TURN_MS = 15_000;

/** Reports any failure as unconfirmed, so that the step is repeated until its deadline. */
export async function keepTrying<T>(
  context: ActionContext,
  attempt: () => Promise<T>,
): Promise<T> {
  let isBlocked = false;
  // The status shows a rejection at once, not at the end of the turn.
  const report = async (error?: unknown): Promise<void> => {
    if (isObstacle(error) === isBlocked) return;
    if (isBlocked) await context.note('The request is no longer rejected.');
    else await context.note(toError(error).message, { code: 'obstacle' });
    isBlocked = !isBlocked;
  };
  try {
    const result = await retryFor(context, TURN_MS, () =>
      attempt().catch(async error => {
        await report(error);
        throw error;
      }),
    );
    await report();
    return result;
  } catch (error) {
    context.signal.throwIfAborted();
    if (error instanceof LockLostError) throw error;
    const { message } = toError(error);
    throw isObstacle(error)
      ? new ObstacleError(message)
      : new UnconfirmedError(message);
  }
}
