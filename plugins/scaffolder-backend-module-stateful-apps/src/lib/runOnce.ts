import { ActionContext } from '@backstage/plugin-scaffolder-node';
import { JsonObject, JsonValue } from '@backstage/types';
import { isSignInExpired } from './errors';

/**
 * Runs a write in a checkpoint, so that a task recovered after a scaffolder
 * restart does not repeat it. A dry run writes nothing, so it skips the
 * checkpoint.
 *
 * @param write - runs again on recovery if it threw.
 */
export async function runOnce<TResult>(
  ctx: Pick<ActionContext<JsonObject>, 'checkpoint' | 'isDryRun'>,
  key: string,
  write: () => Promise<TResult>,
): Promise<TResult> {
  if (ctx.isDryRun) return write();
  const stored = await ctx.checkpoint({
    key,
    // A checkpoint holds JSON, and every answer of the backend is JSON.
    fn: async () => (await write()) as JsonValue,
  });
  return stored as TResult;
}

/**
 * Runs the reads that precede a wait. A task that is recovered after its user's
 * token has expired cannot repeat them, and gets their earlier result.
 */
export async function prepareOrResume<TResult>(
  ctx: Pick<ActionContext<JsonObject>, 'checkpoint' | 'isDryRun'>,
  key: string,
  prepare: () => Promise<TResult>,
): Promise<TResult> {
  try {
    const result = await prepare();
    if (result) await runOnce(ctx, key, async () => result);
    return result;
  } catch (error) {
    if (!isSignInExpired((error as Error).cause)) throw error;
    return runOnce(ctx, key, () => Promise.reject(error));
  }
}
