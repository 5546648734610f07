import { InputError, ResponseError, stringifyError } from '@backstage/errors';

/** The backend's error message, without the HTTP wrapper. */
export function explainError(error: unknown): string {
  if (error instanceof ResponseError) return error.cause.message;
  return stringifyError(error);
}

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
    throw new Error(`${failure}: ${explainError(error)}`, { cause: error });
  }
}

/**
 * The scaffolder logs the stack of an error that a step throws. Removes it from
 * errors written for users. Other errors, such as a TypeError, keep their
 * stack.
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

/**
 * Whether a retry may succeed: the backend was unreachable, or returned a 429
 * or a 5xx.
 */
export function isTransient(error: unknown): boolean {
  return (
    !(error instanceof ResponseError) ||
    error.statusCode === 429 ||
    error.statusCode >= 500
  );
}
