import { InputError } from '@backstage/errors';
import { JsonObject } from '@backstage/types';
import { AppRef } from '@stateful-apps/backstage-plugin-common';
import { z } from 'zod/v3';
import { MarkdownError } from '../lib/errors';
import { appRefShape, parseInput } from '../lib/input';
import { joinLinks, toMarkdown } from '../lib/markdown';
import { earlierResultShape, linkToApp } from '../lib/operations/result';
import { ActionDefinition, StepContext } from './defineAction';

const inputSchema = z.object({ ...appRefShape, ...earlierResultShape });

/**
 * A failed task shows only its error, as Markdown. So the error gets the state
 * of the step's run, the app's status, an earlier step's result and the links.
 */
export async function reportFailure(
  error: unknown,
  { reportsStatus, target }: ActionDefinition,
  input: JsonObject,
  context: StepContext,
): Promise<unknown> {
  const { appUrl, signal, tracker } = context;
  const isCancelled = signal?.aborted && isAbort(error, signal);
  if (signal?.aborted) await tracker.cancel(context);
  if (
    // With `repairId`, a run exists whatever is wrong with this step's input.
    (error instanceof InputError && !input.repairId) ||
    !(isCancelled || reportsStatus || tracker.state)
  )
    return error;
  const message = isCancelled
    ? 'The task was cancelled.'
    : (error as Error).message;
  const { earlierResult = '', ...ref } = parseInput(inputSchema, input);
  const { paragraphs, links } = tracker.describe(message);
  const status =
    reportsStatus && !signal?.aborted
      ? await describeStatus(ref, message, context)
      : '';
  const app = linkToApp(ref, appUrl);
  const hasApp = target !== 'new' && !earlierResult.includes(app);
  return new MarkdownError(
    [
      toMarkdown(message),
      ...paragraphs,
      toMarkdown(status),
      earlierResult,
      joinLinks([...links, hasApp && app]),
    ]
      .filter(Boolean)
      .join('\n\n'),
    { cause: error },
  );
}

/** A step that fails on its own after Cancel keeps its error. */
function isAbort(error: unknown, signal: AbortSignal): boolean {
  const { name, cause } = (error ?? {}) as Partial<Error>;
  return (
    error === signal.reason ||
    name === 'AbortError' ||
    (cause !== undefined && isAbort(cause, signal))
  );
}

/** The status and its next step, unless the app is healthy or `message` has them. */
async function describeStatus(
  ref: AppRef,
  message: string,
  { apps, credentials, signal }: StepContext,
): Promise<string> {
  // The step's own error matters more than a status that cannot be read.
  const view = await apps
    .getApp(ref, { credentials, signal })
    .catch(() => undefined);
  const verdict = view?.verdict.state === 'healthy' ? undefined : view?.verdict;
  return [verdict?.sentence, verdict?.next?.sentence]
    .filter(it => it && !message.includes(it))
    .join(' ');
}
