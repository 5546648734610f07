import { InputError } from '@backstage/errors';
import { JsonObject } from '@backstage/types';
import { z } from 'zod/v3';
import { MarkdownError } from '../lib/errors';
import { appRefShape, parseInput } from '../lib/input';
import {
  earlierResultShape,
  linkToApp,
  toMarkdown,
} from '../lib/operations/result';
import { ActionDefinition, StepContext } from './defineAction';

const inputSchema = z.object({ ...appRefShape, ...earlierResultShape });

/**
 * A failed task shows only its error, as Markdown. This adds the app's status,
 * its next step, the result of an earlier run and a link to an action's errors.
 */
export async function reportFailure(
  error: unknown,
  { reportsStatus }: ActionDefinition,
  input: JsonObject,
  { apps, appUrl, credentials, signal }: StepContext,
): Promise<unknown> {
  if (!reportsStatus || error instanceof InputError || signal?.aborted)
    return error;
  const { message } = error as Error;
  const { earlierResult = '', ...ref } = parseInput(inputSchema, input);
  // The step's own error matters more than a status that cannot be read.
  const view = await apps
    .getApp(ref, { credentials, signal })
    .catch(() => undefined);
  const verdict = view?.verdict.state === 'healthy' ? undefined : view?.verdict;
  const status = [verdict?.sentence, verdict?.next?.sentence].filter(
    it => it && !message.includes(it),
  );
  const link = linkToApp(ref, appUrl);
  const paragraphs = [
    toMarkdown(message),
    toMarkdown(status.join(' ')),
    earlierResult,
    !earlierResult.includes(link) && link,
  ];
  return new MarkdownError(paragraphs.filter(Boolean).join('\n\n'), {
    cause: error,
  });
}
