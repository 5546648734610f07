import { CustomErrorBase } from '@backstage/errors';

/** Another process works on the repair by now: whoever gets this does nothing more. */
export class LockLostError extends CustomErrorBase {
  name = 'LockLostError' as const;
}
