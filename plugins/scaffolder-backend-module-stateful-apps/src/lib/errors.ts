import { InputError, ResponseError, stringifyError } from '@backstage/errors';
import { toMarkdown } from './markdown';

/** The backend's error message, without the HTTP wrapper. */
export function explainError(error: unknown): string {
  if (isSignInExpired(error))
    return 'Your sign-in expired while the task ran. Select Retry, or start the template again.';
  if (error instanceof ResponseError) return error.cause.message;
  return stringifyError(error);
}

const STATUS_BY_NAME: Partial<Record<string, number>> = {
  InputError: 400,
  AuthenticationError: 401,
  NotAllowedError: 403,
  NotFoundError: 404,
  ConflictError: 409,
};

/** The HTTP status of a failed call, if it got an answer. A service in the same process throws Backstage's errors. */
export function statusOf(error: unknown): number | undefined {
  return error instanceof ResponseError
    ? error.statusCode
    : STATUS_BY_NAME[(error as Error)?.name];
}

/** A task keeps the token that started it, which may have had only minutes left. */
export function isSignInExpired(error: unknown): boolean {
  return statusOf(error) === 401;
}

/** A failed call of the backend, with the original error as its cause. */
export class CallError extends Error {}

/**
 * Calls the backend.
 *
 * @throws Error whose message is `failure` followed by the backend's message.
 */
export async function callApps<T>(
  failure: string,
  call: () => Promise<T>,
): Promise<T> {
  try {
    return await call();
  } catch (error) {
    throw new CallError(`${failure}: ${explainError(error)}`, { cause: error });
  }
}

/** An error whose message is already Markdown. */
export class MarkdownError extends Error {}

/**
 * Prepares an error written for users. The scaffolder logs its stack, and the
 * task's page renders its message as Markdown. Other errors, such as a
 * TypeError, keep their stack.
 *
 * @returns the same error.
 */
export function forTask(error: unknown): unknown {
  if (error instanceof InputError || isPlain(error)) {
    const { name, message } = error;
    error.stack = `${name}: ${message}`;
    error.message =
      error instanceof MarkdownError ? message : toMarkdown(message);
  }
  return error;
}

function isPlain(error: unknown): error is Error {
  return error instanceof Error && error.name === 'Error';
}

/**
 * Whether a retry may succeed: the backend was unreachable, or returned a 429
 * or a 5xx.
 */
export function isTransient(error: unknown): boolean {
  const status = statusOf(error) ?? 500;
  return status === 429 || status >= 500;
}
