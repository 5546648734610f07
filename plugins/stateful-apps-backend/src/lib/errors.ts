import { CustomErrorBase } from '@backstage/errors';

/** More is open than one may hold, or the backend bears. Answered with 429. */
export class TooManyOpenError extends CustomErrorBase {
  name = 'TooManyOpenError' as const;
  readonly status = 429;
}
