import { CustomErrorBase } from '@backstage/errors';

/**
 * A per-user or global limit on open streams was reached. Results in HTTP 429.
 */
export class TooManyOpenError extends CustomErrorBase {
  name = 'TooManyOpenError' as const;
  readonly status = 429;
}

/**
 * It is currently unknown whether the lock is still held, or whether a step is
 * complete. The step is checked and retried.
 */
export class UnconfirmedError extends CustomErrorBase {
  name = 'UnconfirmedError' as const;
}
