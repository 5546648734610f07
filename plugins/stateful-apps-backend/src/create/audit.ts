import { JsonObject } from '@backstage/types';
import {
  CreateAppResult,
  DeleteAppRequest,
  DeleteAppResult,
  ObjectChange,
} from '@stateful-apps/backstage-plugin-common';
import { nameObject } from '@stateful-apps/backstage-plugin-common/internal';
import { AppSubject } from '@stateful-apps/engine/create';
import { AuditEvent, auditEvent, Outcome } from '../auth/audit';

/** The event `app-create`. */
export function creationEvent(
  actionType: 'preflight' | 'dry-run' | 'apply',
  { ref, entityRef, kind }: AppSubject,
): AuditEvent {
  const meta = { actionType, kind, ...(entityRef && { entityRef }) };
  return auditEvent('app-create', 'medium', ref, meta);
}

/** The event `app-delete`. */
export function deletionEvent(
  request: DeleteAppRequest & { dryRun: boolean },
): AuditEvent {
  const { ref, deleteClaims, deleteData, deleteSecrets, dryRun } = request;
  return auditEvent('app-delete', dryRun ? 'medium' : 'high', ref, {
    actionType: dryRun ? 'dry-run' : 'apply',
    deleteClaims,
    ...(deleteData && { deleteData }),
    deleteSecrets,
  });
}

export function outcomeOfCreation(result: CreateAppResult): Outcome {
  const refusals = result.preflight.findings
    .filter(({ level }) => level === 'refusal')
    .map(({ check }) => check);
  return outcomeOf(result, refusals.length > 0 ? { refusals } : {});
}

/** Objects are recorded by name and namespace, never by content. */
export function outcomeOf(
  { outcome, changes, failure }: CreateAppResult | DeleteAppResult,
  more: JsonObject = {},
): Outcome {
  const meta = { outcome, changes: changes.map(describe), ...more };
  if (outcome === 'done') return { meta };
  const reason = failure
    ? `${nameObject(failure.object)}: ${failure.message}`
    : 'The preflight refused the request.';
  return { meta, error: new Error(reason) };
}

function describe({ change, object }: ObjectChange): string {
  return `${change} ${nameObject(object)}`;
}
