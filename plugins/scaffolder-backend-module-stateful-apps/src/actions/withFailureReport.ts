import { InputError } from '@backstage/errors';
import {
  ActionContext,
  TemplateAction,
} from '@backstage/plugin-scaffolder-node';
import { JsonObject } from '@backstage/types';
import { z } from 'zod/v3';
import { MarkdownError } from '../lib/errors';
import { appRefShape, parseInput } from '../lib/input';
import {
  earlierResultShape,
  linkToApp,
  toMarkdown,
} from '../lib/operations/result';
import { ActionDependencies } from './ActionDependencies';

const inputSchema = z.object({ ...appRefShape, ...earlierResultShape });

/**
 * A failed task shows only its error, as Markdown. This adds the app's status,
 * its next step, the result of an earlier run and a link to an action's errors.
 */
export function withFailureReport<T extends TemplateAction<any, any, any>>(
  action: T,
  { apps, appUrl }: ActionDependencies,
): T {
  async function report(
    message: string,
    ctx: ActionContext<JsonObject>,
  ): Promise<string> {
    const { earlierResult = '', ...ref } = parseInput(inputSchema, ctx.input);
    const credentials = await ctx.getInitiatorCredentials();
    // The step's own error matters more than a status that cannot be read.
    const view = await apps
      .getApp(ref, { credentials, signal: ctx.signal })
      .catch(() => undefined);
    const verdict =
      view?.verdict.state === 'healthy' ? undefined : view?.verdict;
    const status = [verdict?.sentence, verdict?.next?.sentence].filter(
      it => it && !message.includes(it),
    );
    const link = linkToApp(ref, appUrl);
    return [
      toMarkdown(message),
      toMarkdown(status.join(' ')),
      earlierResult,
      !earlierResult.includes(link) && link,
    ]
      .filter(Boolean)
      .join('\n\n');
  }

  return {
    ...action,
    async handler(ctx: ActionContext<JsonObject>) {
      try {
        await action.handler(ctx);
      } catch (error) {
        if (error instanceof InputError || ctx.signal?.aborted) throw error;
        throw new MarkdownError(await report((error as Error).message, ctx), {
          cause: error,
        });
      }
    },
  };
}
