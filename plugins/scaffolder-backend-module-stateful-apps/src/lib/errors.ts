import { InputError } from '@backstage/errors';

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
