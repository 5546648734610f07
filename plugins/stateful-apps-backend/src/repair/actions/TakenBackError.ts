import { CustomErrorBase } from '@backstage/errors';

/** An action failed, and left nothing changed. */
export class ActionUndoneError extends CustomErrorBase {
  name = 'ActionUndoneError' as const;
}
