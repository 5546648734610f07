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

/** Nothing has failed, but this is left to a person; the repair goes on without it. */
export class UnfinishedError extends CustomErrorBase {
  name = 'UnfinishedError' as const;
}

const REASONS: ReadonlySet<GatewayErrorReason> = new Set([
  'timeout',
  'unreachable',
  'gateway-missing',
  'server-error',
  'throttled',
  // Nothing was sent: its cluster is not listed, or a token's file not there.
  'unreadable',
]);

/** Whether a failure says nothing about what was done: it is looked at, and tried again. */
export function isOutcomeUnknown(error: unknown): boolean {
  return (
    error instanceof UnconfirmedError ||
    (error instanceof GatewayError && REASONS.has(error.reason))
  );
}
