import { CustomErrorBase } from '@backstage/errors';
import {
  GatewayError,
  GatewayErrorReason,
} from '@stateful-apps/backstage-plugin-node';
import { UnconfirmedError } from '../journal/RepairJournal';

/** An action failed, and left nothing changed. */
export class ActionUndoneError extends CustomErrorBase {
  name = 'ActionUndoneError' as const;
}

/**
 * Nothing failed, but an operator must finish this step. The repair continues
 * without it.
 */
export class UnfinishedError extends CustomErrorBase {
  name = 'UnfinishedError' as const;
}

const REASONS: ReadonlySet<GatewayErrorReason> = new Set([
  'timeout',
  'unreachable',
  'gateway-missing',
  'server-error',
  'throttled',
  // Nothing was sent: the cluster is not listed, or a token file is missing.
  'unreadable',
]);

/**
 * Whether a failure leaves open what was done. Such a step is checked and
 * retried.
 */
export function isOutcomeUnknown(error: unknown): boolean {
  return (
    error instanceof UnconfirmedError ||
    (error instanceof GatewayError && REASONS.has(error.reason))
  );
}
