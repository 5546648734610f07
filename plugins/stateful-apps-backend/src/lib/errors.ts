import { CustomErrorBase } from '@backstage/errors';

/**
 * A per-user or global limit on open streams was reached. Results in HTTP 429.
 */
export class TooManyOpenError extends CustomErrorBase {
  name = 'TooManyOpenError' as const;
  readonly status = 429;
}
