import { CustomErrorBase } from '@backstage/errors';
import {
  GatewayError,
  GatewayErrorReason,
} from '@stateful-apps/backstage-plugin-node';
import { UnconfirmedError } from '../../lib/errors';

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

/** The step is repeated, but cannot succeed until an operator acts. */
export class ObstacleError extends UnconfirmedError {}

/** An eviction that a PDB forbids gets 429, and a write whose webhook is down gets 500. */
const RETRIED_REFUSAL =
  /disruption budget|failed calling webhook|denied the request/;

/** Whether repeating a request to the API server cannot help by itself. */
export function isObstacle(error: unknown): boolean {
  return (
    error instanceof ObstacleError ||
    (error instanceof GatewayError &&
      (['forbidden', 'invalid', 'unauthorized'].includes(error.reason) ||
        RETRIED_REFUSAL.test(error.message)))
  );
}
