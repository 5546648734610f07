import { ActionContext } from '@backstage/plugin-scaffolder-node';
import { JsonObject, JsonValue } from '@backstage/types';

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

/** Whether the task reaches this key for the first time, and not through Retry or recovery. */
export async function isFirstAttempt(
  ctx: Pick<ActionContext<JsonObject>, 'checkpoint' | 'isDryRun'>,
  key: string,
): Promise<boolean> {
  let isFirst = false;
  await runOnce(ctx, `attempted.${key}`, async () => (isFirst = true));
  return isFirst;
}
