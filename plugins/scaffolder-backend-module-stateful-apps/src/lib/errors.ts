import { InputError, ResponseError, stringifyError } from '@backstage/errors';

/** What went wrong as the backend said it, without the words of HTTP around it. */
export function explainError(error: unknown): string {
  if (error instanceof ResponseError) return error.cause.message;
  return stringifyError(error);
}

/**
 * Asks the backend.
 *
 * @throws Error that begins with what the failure means for the reader and goes on with what the backend said.
 */
export async function callApps<T>(
  failure: string,
  call: () => Promise<T>,
): Promise<T> {
  try {
    return await call();
  } catch (error) {
    throw new Error(`${failure}: ${explainError(error)}`, { cause: error });
  }
}

/**
 * The scaffolder logs the stack of what a step throws. Of an error that is
 * meant for a reader the sentence is all there is to know; any other, such as
 * a TypeError, keeps its stack.
 *
 * @returns the same error.
 */
export function withoutStack(error: unknown): unknown {
  if (error instanceof InputError || isPlain(error)) {
    error.stack = `${error.name}: ${error.message}`;
  }
  return error;
}

function isPlain(error: unknown): error is Error {
  return error instanceof Error && error.name === 'Error';
}

/** Whether it may be otherwise in a moment: the app or the way to it is not ready. */
export function isTransient(error: unknown): boolean {
  return !(error instanceof ResponseError) || error.statusCode >= 500;
}
