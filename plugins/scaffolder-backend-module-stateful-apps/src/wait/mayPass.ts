import { ResponseError } from '@backstage/errors';

/** Whether it may be otherwise in a moment: the app or the way to it is not ready. */
export function isTransient(error: unknown): boolean {
  return !(error instanceof ResponseError) || error.statusCode >= 500;
}
