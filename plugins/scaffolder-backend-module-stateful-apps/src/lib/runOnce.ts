import { ActionContext } from '@backstage/plugin-scaffolder-node';
import { JsonObject, JsonValue } from '@backstage/types';

/**
 * Writes within a checkpoint, so that a task which is recovered after a
 * restart of the scaffolder does not write again. A dry run writes nothing and
 * has nothing to recover.
 *
 * @param write - throws when it did not come to its end; then it runs again.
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
